package io.jarnetes.net.client;

import io.jarnetes.base.tls.SocketTls;
import java.io.IOException;
import java.util.concurrent.Future;
import org.apache.hc.core5.io.CloseMode;
import org.apache.hc.core5.pool.PoolEntry;
import org.apache.hc.core5.pool.StrictConnPool;
import org.apache.hc.core5.util.TimeValue;
import org.jspecify.annotations.Nullable;

/** HttpCore's pool with Go's limits: only idle connections count, so no call waits for another. */
final class Connections {
    private static final int MAX_IDLE = 25;
    private static final TimeValue MAX_IDLE_TIME = TimeValue.ofSeconds(90);

    /** The pool's only route. As a state, it marks the entries that have a connection. */
    private static final String USED = "used";

    private final StrictConnPool<String, KeptConnection> pool =
            new StrictConnPool<>(Integer.MAX_VALUE, Integer.MAX_VALUE);
    private boolean closed;

    /** An idle connection that can still be used; null if there is none. */
    synchronized @Nullable PoolEntry<String, KeptConnection> idle(@Nullable SocketTls tls)
            throws IOException {
        while (true) {
            PoolEntry<String, KeptConnection> entry = lease(USED);
            KeptConnection connection = entry.getConnection();
            if (connection != null && connection.uses(tls) && connection.isQuiet()) {
                return entry;
            }
            pool.release(entry, false);
            if (connection == null) {
                return null;
            }
        }
    }

    /** Takes over a new connection, which is in use until it is released. */
    synchronized PoolEntry<String, KeptConnection> add(KeptConnection connection)
            throws IOException {
        try {
            PoolEntry<String, KeptConnection> entry = lease(null);
            entry.assignConnection(connection);
            entry.updateState(USED);
            return entry;
        } catch (IOException e) {
            connection.close();
            throw e;
        }
    }

    private PoolEntry<String, KeptConnection> lease(@Nullable String state) throws IOException {
        Future<PoolEntry<String, KeptConnection>> leased = pool.lease(USED, state);
        if (leased.isCancelled()) {
            // The thread was interrupted.
            throw new IOException("context canceled");
        }
        return leased.resultNow();
    }

    /** Keeps or closes a connection that is free again. */
    synchronized void release(PoolEntry<String, KeptConnection> entry, boolean reusable) {
        entry.updateExpiry(MAX_IDLE_TIME);
        pool.release(entry, reusable && !closed && pool.getTotalStats().getAvailable() < MAX_IDLE);
    }

    /** Closes the idle connections. The pool's own method would also end the running calls. */
    synchronized void close() {
        closed = true;
        pool.enumAvailable(entry -> entry.discardConnection(CloseMode.GRACEFUL));
    }
}
