package io.jarnetes.apiserver.server.http;

import io.jarnetes.base.Supervisor;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends requests that have timed out: the client gets a response, and the request's thread is
 * interrupted.
 *
 * <p>Threads: one, which sleeps until the next deadline. It is woken early only for a request with
 * an earlier deadline, which is rare if all have the same time-out.
 */
@Singleton
public final class Deadlines implements AutoCloseable {

    private static final long IDLE_NANOS = TimeUnit.HOURS.toNanos(1);

    private final Set<Entry> entries = ConcurrentHashMap.newKeySet();
    private final Thread thread;
    private volatile long wakesAt = System.nanoTime() + IDLE_NANOS;
    private volatile boolean closed;

    /**
     * A request that is being served. Entries are compared by identity, which is cheaper than
     * hashing the request.
     */
    static final class Entry {
        private final ServerExchange exchange;
        private final Thread server;
        private final long nanos;
        private boolean served;

        private Entry(ServerExchange exchange, Thread server, long nanos) {
            this.exchange = exchange;
            this.server = server;
            this.nanos = nanos;
        }

        /** A platform thread goes on to serve other requests, which must not be interrupted. */
        private synchronized void interrupt() {
            if (!served) {
                server.interrupt();
            }
        }

        private synchronized void served() {
            served = true;
        }
    }

    @Inject
    public Deadlines(Supervisor supervisor) {
        thread = supervisor.thread("request-deadlines", this::run);
    }

    public void start() {
        thread.start();
    }

    /**
     * Watches a request that the calling thread serves.
     *
     * @param nanos its deadline, by {@link System#nanoTime}
     */
    Entry add(ServerExchange exchange, long nanos) {
        Entry entry = new Entry(exchange, Thread.currentThread(), nanos);
        entries.add(entry);
        if (nanos - wakesAt < 0) {
            LockSupport.unpark(thread);
        }
        return entry;
    }

    void remove(Entry entry) {
        if (!entries.remove(entry)) {
            entry.served();
        }
    }

    private void run() {
        while (!closed) {
            long now = System.nanoTime();
            // A request that is added while this thread looks through the others wakes it again.
            wakesAt = now + 2 * IDLE_NANOS;
            long next = now + IDLE_NANOS;
            for (Entry entry : entries) {
                if (entry.nanos - now > 0) {
                    next = entry.nanos - next < 0 ? entry.nanos : next;
                } else if (entries.remove(entry)) {
                    entry.exchange.timeOut();
                    entry.interrupt();
                }
            }
            wakesAt = next;
            LockSupport.parkNanos(next - System.nanoTime());
        }
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
    }
}
