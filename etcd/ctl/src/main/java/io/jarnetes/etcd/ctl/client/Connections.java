package io.jarnetes.etcd.ctl.client;

import io.jarnetes.etcd.ctl.rpc.BlockingConnection;
import io.jarnetes.etcd.ctl.rpc.Deadline;
import io.jarnetes.etcd.ctl.rpc.RpcException;
import io.jarnetes.etcd.rpc.wire.Code;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Connections to all members, which are opened at the same time and used in turn. The first open
 * connection is used first, so an unreachable member causes no delay.
 *
 * <p>{@code this} guards all state.
 */
final class Connections implements AutoCloseable {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);

    /** Retry often, or a command could time out although the member has just started. */
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(500);

    private final List<Endpoint> endpoints;
    private final Dialers dialers;
    private final List<BlockingConnection> open = new ArrayList<>();
    private int dialling;
    private int turn;
    private boolean closed;
    private boolean failsFast;
    private @Nullable String problem;

    Connections(List<Endpoint> endpoints, Dialers dialers) {
        this.endpoints = endpoints;
        this.dialers = dialers;
    }

    /**
     * Returns an open connection, and waits for one if necessary.
     *
     * @throws RpcException if there is none by the deadline
     */
    BlockingConnection next(Deadline deadline) {
        Duration pause = FIRST_PAUSE;
        while (true) {
            BlockingConnection connection = current();
            if (connection != null) {
                return connection;
            }
            if (endpoints.size() == 1) {
                // With a single member, connect on this thread.
                connection = dial(endpoints.getFirst(), deadline);
                if (connection != null) {
                    return connection;
                }
            } else {
                connection = dialAll(deadline);
                if (connection != null) {
                    return connection;
                }
            }
            rest(pause, deadline);
            pause =
                    pause.multipliedBy(2).compareTo(LONGEST_PAUSE) < 0
                            ? pause.multipliedBy(2)
                            : LONGEST_PAUSE;
        }
    }

    synchronized void failFast() {
        failsFast = true;
    }

    private synchronized @Nullable BlockingConnection current() {
        open.removeIf(connection -> !connection.isOpen());
        return open.isEmpty() ? null : open.get(turn++ % open.size());
    }

    private @Nullable BlockingConnection dial(Endpoint endpoint, Deadline deadline) {
        try {
            BlockingConnection connection = dialers.current().dial(endpoint, deadline);
            synchronized (this) {
                if (!closed) {
                    open.add(connection);
                    return connection;
                }
            }
            connection.close();
        } catch (DialException e) {
            synchronized (this) {
                // An earlier error says more than a time-out. A socket can time out before the
                // deadline, whose clock stops while another thread works.
                if (problem == null || !(e.timedOut() || deadline.passed())) {
                    problem = e.getMessage();
                }
            }
        }
        return null;
    }

    /** Connects to all members; returns null if none can be reached. */
    private @Nullable BlockingConnection dialAll(Deadline deadline) {
        synchronized (this) {
            if (dialling == 0) {
                dialling = endpoints.size();
                for (Endpoint endpoint : endpoints) {
                    Deadline.Span help = deadline.helping();
                    Thread.ofPlatform()
                            .daemon()
                            .name("etcdctl-dial")
                            .start(() -> {
                                try (help) {
                                    dial(endpoint, deadline);
                                }
                                synchronized (this) {
                                    dialling--;
                                    notifyAll();
                                }
                            });
                }
            }
            while (open.isEmpty() && dialling > 0) {
                await(deadline.leftNanos(), deadline);
            }
        }
        return current();
    }

    private synchronized void rest(Duration pause, Deadline deadline) {
        if (failsFast) {
            throw late();
        }
        long end = System.nanoTime() + Math.min(pause.toNanos(), deadline.leftNanos());
        while (open.isEmpty() && System.nanoTime() - end < 0) {
            await(Math.max(1, end - System.nanoTime()), deadline);
        }
        if (deadline.passed()) {
            throw late();
        }
    }

    private void await(long nanos, Deadline deadline) {
        if (nanos <= 0) {
            throw late();
        }
        try (var _ = deadline.waiting()) {
            TimeUnit.NANOSECONDS.timedWait(this, nanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RpcException(Code.CANCELED, "context canceled");
        }
    }

    private RpcException late() {
        return new RpcException(
                Code.DEADLINE_EXCEEDED,
                problem == null
                        ? "context deadline exceeded"
                        : "latest balancer error: connection error: desc = \"" + problem + "\"");
    }

    @Override
    public synchronized void close() {
        closed = true;
        open.forEach(BlockingConnection::close);
        open.clear();
    }
}
