package io.jarnetes.etcd.server.tasks;

import io.jarnetes.base.Rhythm;
import io.jarnetes.base.Supervisor;
import io.netty.channel.EventLoop;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;

/** The timers of a member's background tasks. They run on one event loop, and end together. */
final class Timers implements AutoCloseable {
    private final EventLoop loop;
    private final Supervisor supervisor;
    private final List<Future<?>> timers = new ArrayList<>();
    private volatile boolean closed;

    Timers(EventLoop loop, Supervisor supervisor) {
        this.loop = loop;
        this.supervisor = supervisor;
    }

    /** Runs the work periodically, for the first time after a whole period. */
    void every(String name, long millis, Runnable work) {
        Runnable round = Rhythm.skippingMissed(Duration.ofMillis(millis), unlessClosed(name, work));
        timers.add(loop.scheduleAtFixedRate(round, millis, millis, TimeUnit.MILLISECONDS));
    }

    /** Runs frequent work together with other periodic work, see {@link Rhythm}. */
    void inRhythm(String name, long millis, Runnable work) {
        timers.add(Rhythm.schedule(loop, Duration.ofMillis(millis), unlessClosed(name, work)));
    }

    Runnable unlessClosed(String name, Runnable work) {
        return supervisor.periodic(
                name,
                () -> {
                    if (!closed) {
                        work.run();
                    }
                });
    }

    /** Runs the work once. */
    void after(String name, long millis, Runnable work) {
        try {
            loop.schedule(unlessClosed(name, work), millis, TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            closed = true; // the event loops are closed, so the member has stopped
        }
    }

    boolean closed() {
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        timers.forEach(timer -> timer.cancel(false));
    }
}
