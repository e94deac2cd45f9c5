package io.jarnetes.launcher.backup;

import io.jarnetes.base.Invocation;
import io.jarnetes.launcher.text.UserException;
import java.time.Duration;

/** Reports the progress of work on standard error, once it takes long enough for anyone to wait. */
public final class Steps implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Invocation invocation;
    private final Thread reporter;
    private volatile String step = "";
    private volatile long percent = -1;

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
                invocation.err().println(step + (known < 0 ? " ..." : ": " + known + "%"));
            }
        } catch (InterruptedException _) {
            // The work is done.
        }
    }

    /**
     * @param what such as "Unpacking backup.gz"
     * @throws UserException after Ctrl-C
     */
    public void begin(String what) {
        requireWanted();
        percent = -1;
        step = what;
    }

    /**
     * @throws UserException after Ctrl-C
     */
    public void reached(long done, long total) {
        requireWanted();
        percent = Math.min(100, 100 * done / Math.max(1, total));
    }

    private void requireWanted() {
        if (invocation.stop().isDone()) {
            throw new UserException("interrupted");
        }
    }

    @Override
    public void close() {
        reporter.interrupt();
    }
}
