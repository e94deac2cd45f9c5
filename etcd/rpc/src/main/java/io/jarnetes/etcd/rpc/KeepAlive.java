package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.Silence;
import io.netty.channel.EventLoop;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Pings the other side of a silent connection, and reports when it doesn't answer. */
public final class KeepAlive {
    private final EventLoop loop;
    private final Silence silence;
    private final Watched connection;
    private @Nullable Future<?> timer;

    /** What the timer needs of its connection. */
    public interface Watched {
        /** If this returns false, the timer stops until {@link #start} is called again. */
        boolean mayPing();

        void ping();

        void unanswered();
    }

    public KeepAlive(EventLoop loop, Silence silence, Watched connection) {
        this.loop = loop;
        this.silence = silence;
        this.connection = connection;
    }

    /** Does nothing if the timer is running. */
    public void start() {
        if (timer == null) {
            long nanos = silence.nanosUntilCheck(System.nanoTime());
            timer = loop.schedule(this::check, nanos, TimeUnit.NANOSECONDS);
        }
    }

    private void check() {
        timer = null;
        if (!connection.mayPing() && !silence.awaitsAnswer()) {
            return;
        }
        Silence.Due due = silence.check(System.nanoTime());
        if (due == Silence.Due.CLOSE) {
            connection.unanswered();
            return;
        }
        if (due == Silence.Due.PING) {
            connection.ping();
        }
        start();
    }

    public void stop() {
        if (timer != null) {
            timer.cancel(false);
            timer = null;
        }
    }
}
