package io.jarnetes.cluster.up;

import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.StartProgress;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Prints the progress of a start: a line for each component that is ready, and the one that is
 * being waited for, at the beginning and whenever nothing has been printed for a while. Later it
 * prints which components end and restart.
 */
public final class StartLog implements StartProgress {

    private static final Duration SILENCE = Duration.ofSeconds(2);
    private static final Duration LONG_SILENCE = Duration.ofSeconds(10);

    private final PrintStream out;
    private final LongSupplier nanos;
    private final CommandName name;
    private final long began;
    private String awaited = "";
    private long printed;

    /**
     * @param nanos a monotonic clock
     */
    public StartLog(PrintStream out, LongSupplier nanos, CommandName name) {
        this.name = name;
        this.out = out;
        this.nanos = nanos;
        this.began = nanos.getAsLong();
        this.printed = began;
    }

    @Override
    public void up(String what, String detail) {
        print("%-24s %s".formatted(what, detail));
    }

    @Override
    public void waiting(String what) {
        long silence = nanos.getAsLong() - printed;
        boolean first = awaited.isEmpty();
        Duration interval = awaited.equals(what) ? LONG_SILENCE : SILENCE;
        if (!first && silence < interval.toNanos()) {
            return;
        }
        awaited = what;
        long seconds = Duration.ofNanos(nanos.getAsLong() - began).toSeconds();
        print("waiting for " + what + (first ? "" : " (" + seconds + " s so far)"));
    }

    @Override
    public void notice(String sentence) {
        out.println(name.in(sentence));
    }

    private void print(String line) {
        out.println(line);
        printed = nanos.getAsLong();
    }
}
