package io.jarnetes.backup.files;

import io.jarnetes.backup.InspectException;
import io.jarnetes.backup.salvage.Progress;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.output.Terminal;
import java.time.Duration;

/** Reports the progress of work on standard error, once it takes long enough for anyone to wait. */
public final class Steps implements Progress, AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final long LARGE_BYTES = 4 << 20;

    private final Invocation invocation;
    private final Thread reporter;
    private volatile String step = "";
    private volatile long percent = -1;
    private volatile boolean large;

    public Steps(Invocation invocation) {
        this(invocation, INTERVAL);
    }

    Steps(Invocation invocation, Duration interval) {
        this.invocation = invocation;
        reporter = Thread.ofPlatform().daemon().name("progress").start(() -> report(interval));
    }

    private void report(Duration interval) {
        try {
            while (true) {
                Thread.sleep(interval);
                long known = percent;
                if (large || Terminal.isInteractive(invocation)) {
                    invocation.err().println(step + (known < 0 ? " ..." : ": " + known + "%"));
                }
            }
        } catch (InterruptedException _) {
            // The work is done.
        }
    }

    /** Small work is slow only on a busy machine, and then only a terminal hears of it. */
    @Override
    public void expect(long bytes) {
        large |= bytes > LARGE_BYTES;
    }

    /**
     * @param what such as "Unpacking backup.gz"
     * @throws InspectException after Ctrl-C
     */
    @Override
    public void begin(String what) {
        requireWanted();
        percent = -1;
        step = what;
    }

    /**
     * @throws InspectException after Ctrl-C
     */
    @Override
    public void reached(long done, long total) {
        requireWanted();
        percent = Math.min(100, 100 * done / Math.max(1, total));
    }

    void requireWanted() {
        if (invocation.stop().isDone()) {
            throw new InspectException("interrupted");
        }
    }

    @Override
    public void close() {
        reporter.interrupt();
    }
}
