package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The changes below a prefix, at the pace of one reader. etcd can't be asked to wait. So if too
 * much is unread, its watch is closed, and opened again when the reader has caught up.
 *
 * <p>Threads: one reader; any thread may end it.
 */
final class EtcdChanges implements AutoCloseable {

    static final long UNREAD_BYTES = 1 << 20;

    private final EtcdKv kv;
    private final String prefix;
    private List<EtcdKv.Event> unread = new ArrayList<>();
    private long unreadBytes;
    private long revision;
    private @Nullable Stream stream;
    private @Nullable StorageException failure;
    private boolean closed;

    EtcdChanges(EtcdKv kv, String prefix, long after) {
        this.kv = kv;
        this.prefix = prefix;
        this.revision = after;
    }

    /**
     * The next changes; none after the time-out, or when this is closed.
     *
     * @throws StorageException after the last change before a failure
     */
    List<EtcdKv.Event> take(Duration timeout) throws InterruptedException {
        resume();
        long end = System.nanoTime() + timeout.toNanos();
        synchronized (this) {
            while (idle() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
            if (unread.isEmpty() && failure != null) {
                throw failure;
            }
            List<EtcdKv.Event> taken = unread;
            unread = new ArrayList<>();
            unreadBytes = 0;
            return taken;
        }
    }

    private boolean idle() {
        return unread.isEmpty() && failure == null && !closed;
    }

    private void resume() {
        Stream opened;
        long start;
        synchronized (this) {
            if (stream != null || !idle()) {
                return;
            }
            opened = new Stream();
            stream = opened;
            start = revision + 1;
        }
        opened.watch.complete(kv.watchWithPrevious(prefix, start, opened));
    }

    /** False if the stream must stop. */
    private synchronized boolean add(Stream from, EtcdKv.Batch batch) {
        if (from != stream || failure != null) {
            return false;
        }
        for (EtcdKv.Event event : batch.events()) {
            unread.add(event);
            unreadBytes += bytes(event.kv()) + bytes(event.previous());
        }
        revision = Math.max(revision, batch.revision());
        if (unreadBytes > UNREAD_BYTES) {
            stream = null;
        }
        notifyAll();
        return stream != null;
    }

    private static long bytes(EtcdKv.@Nullable Kv kv) {
        return kv == null ? 0 : kv.key().length() + kv.value().length;
    }

    synchronized void fail(StorageException cause) {
        failure = cause;
        notifyAll();
    }

    synchronized boolean closed() {
        return closed;
    }

    @Override
    public void close() {
        Stream last;
        synchronized (this) {
            closed = true;
            last = stream;
            stream = null;
            notifyAll();
        }
        if (last != null) {
            last.stop();
        }
    }

    private final class Stream implements EtcdKv.Listener {
        /** Events may arrive before the watch is known. */
        private final CompletableFuture<EtcdKv.Watch> watch = new CompletableFuture<>();

        void stop() {
            var _ = watch.thenAccept(EtcdKv.Watch::close);
        }

        @Override
        public void onBatch(EtcdKv.Batch batch) {
            if (!add(this, batch)) {
                stop();
            }
        }

        @Override
        public void onFailure(StorageException cause) {
            fail(cause);
        }
    }
}
