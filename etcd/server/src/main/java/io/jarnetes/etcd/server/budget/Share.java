package io.jarnetes.etcd.server.budget;

import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Refusal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The memory of one request, or of a connection's buffers. Closing it gives everything back, and
 * later changes don't count, so a request that fails needs no bookkeeping.
 */
public final class Share implements AutoCloseable {
    /** A connection with less than this part of the budget is served even at the limit. */
    private static final int MODEST_PART = 12;

    private final MemoryBudget budget;
    private final ConnectionShare connection;
    private long bytes;
    private volatile boolean closed;
    private @Nullable List<Runnable> listeners;

    Share(MemoryBudget budget, ConnectionShare connection) {
        this.budget = budget;
        this.connection = connection;
    }

    ConnectionShare connection() {
        return connection;
    }

    /** What all clients together may use. */
    public long limitBytes() {
        return budget.limit();
    }

    /** Counts memory that is in use already; a negative number gives some back. */
    public void add(long more) {
        if (more == 0) {
            return;
        }
        synchronized (connection) {
            if (!isClosed()) {
                budget.count(more);
                count(more);
            }
        }
        if (more > 0) {
            budget.enforce(connection);
        }
    }

    /**
     * Like {@link #add}, for memory that can be refused.
     *
     * @throws Refusal UNAVAILABLE while others use the memory, so that clients repeat reads and
     *     resume watches; RESOURCE_EXHAUSTED if it can never fit
     */
    public void reserve(long more) throws Refusal {
        if (more <= 0
                || (!connection.isClosed()
                        && connection.bytes() + more <= budget.limit() / MODEST_PART)) {
            add(more);
        } else if (more > budget.limit()) {
            throw new Refusal(
                    Code.RESOURCE_EXHAUSTED,
                    "etcdserver: the message is too large for the server's memory; ask for fewer keys, or raise -Xmx");
        } else if (!tryReserve(more)) {
            throw new Refusal(
                    Code.UNAVAILABLE,
                    "etcdserver: the memory for clients is used up; try again later");
        }
    }

    /** Takes memory for something that can wait, if it fits into the limit. */
    public boolean tryReserve(long more) {
        boolean taken = takeWithin(more, budget.limit());
        if (!taken && !isClosed()) {
            budget.evictStalled(connection);
        }
        return taken;
    }

    /**
     * Takes memory for something that only saves time, if at least half of the budget stays free.
     */
    public boolean trySpare(long more) {
        return takeWithin(more, budget.limit() / 2);
    }

    private boolean takeWithin(long more, long ceiling) {
        synchronized (connection) {
            boolean taken = !isClosed() && budget.countWithin(more, ceiling);
            if (taken) {
                count(more);
            }
            return taken;
        }
    }

    private void count(long more) {
        bytes += more;
        connection.count(more);
    }

    /** Whether the request is over, so that nobody waits for its work. */
    public boolean isClosed() {
        return closed || connection.isClosed();
    }

    /** Runs the listener when the request is over; at once if it is. */
    public void onClose(Runnable listener) {
        synchronized (connection) {
            if (!closed) {
                if (listeners == null) {
                    listeners = new ArrayList<>(1);
                }
                listeners.add(listener);
                return;
            }
        }
        listener.run();
    }

    void removeListener(Runnable listener) {
        synchronized (connection) {
            if (listeners != null) {
                listeners.remove(listener);
            }
        }
    }

    @Override
    public void close() {
        List<Runnable> due;
        synchronized (connection) {
            if (!isClosed()) {
                budget.count(-bytes);
                count(-bytes);
            }
            closed = true;
            due = listeners;
            listeners = null;
        }
        if (due != null) {
            due.forEach(Runnable::run);
        }
    }
}
