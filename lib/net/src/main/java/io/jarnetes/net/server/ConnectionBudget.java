package io.jarnetes.net.server;

import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The memory that all connections of a server may occupy with what their clients have sent. Beyond
 * the limit, connections are closed. Refusing new ones instead would let whoever came first lock
 * everybody else out.
 *
 * <p>Connections whose clients haven't authenticated go first, the oldest first. They keep a
 * quarter of the limit, because every client begins as one of them. Then the largest one goes.
 */
public final class ConnectionBudget {
    private final long limitBytes;
    private final AtomicLong usedBytes = new AtomicLong();

    /** In the order in which they were opened. Only event loops take this lock. */
    private final Set<ClientConnection> connections = new LinkedHashSet<>();

    public ConnectionBudget(long limitBytes) {
        this.limitBytes = limitBytes;
    }

    synchronized void add(ClientConnection connection) {
        connections.add(connection);
    }

    synchronized void remove(ClientConnection connection) {
        if (connections.remove(connection)) {
            usedBytes.addAndGet(-connection.settle());
        }
    }

    void charge(long bytes) {
        if (usedBytes.addAndGet(bytes) > limitBytes && bytes > 0) {
            for (ClientConnection next = evict(); next != null; next = evict()) {
                next.cut();
            }
        }
    }

    private synchronized @Nullable ClientConnection evict() {
        if (usedBytes.get() <= limitBytes || connections.isEmpty()) {
            return null;
        }
        List<ClientConnection> unknown =
                connections.stream().filter(each -> !each.authenticated()).toList();
        ClientConnection chosen =
                unknown.stream().mapToLong(ClientConnection::bytes).sum() > limitBytes / 4
                        ? unknown.getFirst()
                        : Collections.max(
                                connections, Comparator.comparingLong(ClientConnection::bytes));
        remove(chosen);
        return chosen;
    }
}
