package io.jarnetes.apiserver.server.storage;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;

/**
 * Loads the caches that nobody has asked for yet, so that lists don't need etcd and watches can
 * start at older revisions. It begins when the server is ready, because nothing waits for these
 * caches at the start, and runs again whenever all caches have been dropped.
 */
final class CacheLoader implements AutoCloseable {

    private static final long RETRY_MILLIS = 500;

    private final List<Loadable> caches = new CopyOnWriteArrayList<>();
    private final Semaphore wanted = new Semaphore(0);
    private final Thread thread;
    private final Log log;
    private volatile boolean begun;

    /** Something that is read from etcd once, and then follows the feed. */
    interface Loadable {
        String prefix();

        boolean ready();

        boolean retired();

        void ensureLoaded();
    }

    CacheLoader(Supervisor supervisor, Log log) {
        this.log = log;
        this.thread =
                Thread.ofVirtual().name("cache-loader").unstarted(supervisor.vital(this::run));
    }

    void add(Loadable cache) {
        caches.add(cache);
    }

    /** Forgets the retired caches. */
    void prune() {
        caches.removeIf(Loadable::retired);
    }

    /** Loads all caches, and keeps them loaded from now on. */
    synchronized void begin() {
        if (!begun) {
            begun = true;
            wanted.release();
            thread.start();
        }
    }

    /** Loads caches again that have been dropped; does nothing before {@link #begin}. */
    void again() {
        if (begun) {
            wanted.release();
        }
    }

    private void run() {
        try {
            while (true) {
                wanted.acquire();
                wanted.drainPermits();
                for (Loadable cache : caches) {
                    load(cache);
                }
            }
        } catch (InterruptedException e) {
            // Closed.
        }
    }

    private void load(Loadable cache) throws InterruptedException {
        while (!cache.ready() && !cache.retired()) {
            try {
                cache.ensureLoaded();
            } catch (RuntimeException e) {
                log.debug("a cache can't be loaded yet", "prefix", cache.prefix(), "err", e);
                Thread.sleep(RETRY_MILLIS);
            }
        }
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
