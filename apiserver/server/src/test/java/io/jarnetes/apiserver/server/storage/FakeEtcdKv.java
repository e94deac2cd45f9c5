package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** etcd in memory: every revision is kept until compaction; watches get events at once. */
public final class FakeEtcdKv implements EtcdKv {

    private record Write(long revision, String key, @Nullable Kv kv, @Nullable Kv previous) {}

    private record Watcher(String prefix, Listener listener) {}

    private final TreeMap<String, Kv> now = new TreeMap<>();
    private final List<Write> log = new ArrayList<>();
    private final List<Watcher> watchers = new ArrayList<>();
    private long revision = 1;
    private long compacted;
    private int longestRange;
    private long lease = 1;
    private volatile boolean away;
    private volatile String unanswered = "";
    private final AtomicReference<CountDownLatch> silence =
            new AtomicReference<>(new CountDownLatch(0));
    private final AtomicReference<CountDownLatch> held =
            new AtomicReference<>(new CountDownLatch(0));
    private final AtomicInteger ranges = new AtomicInteger();

    /** Sets whether etcd is unreachable; watches stay open, but get nothing. */
    public void away(boolean now) {
        away = now;
    }

    /** Sets whether requests wait for their response until this is turned off. */
    public void silent(boolean now) {
        silence.updateAndGet(old -> {
            old.countDown();
            return new CountDownLatch(now ? 1 : 0);
        });
    }

    /** Sets whether only requests for the revision wait, with which a new watch begins. */
    public void holdRevision(boolean now) {
        held.updateAndGet(old -> {
            old.countDown();
            return new CountDownLatch(now ? 1 : 0);
        });
    }

    /** Conditional puts of this key take effect, but their answers are lost; empty for none. */
    public void loseAnswers(String key) {
        unanswered = key;
    }

    /** How often ranges were read. */
    public int ranges() {
        return ranges.get();
    }

    /** The most values that one range has returned. */
    synchronized int longestRange() {
        return longestRange;
    }

    private void answer() {
        await(silence);
        if (away) {
            throw new StorageException(StorageException.Kind.UNAVAILABLE, "etcd is away");
        }
    }

    private static void await(AtomicReference<CountDownLatch> gate) {
        try {
            gate.get().await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StorageException(StorageException.Kind.TIMEOUT, "interrupted", e);
        }
    }

    @Override
    public Got get(String key) {
        answer();
        synchronized (this) {
            return new Got(now.get(key), revision);
        }
    }

    @Override
    public Page range(String from, String end, long limit, long at) {
        answer();
        synchronized (this) {
            ranges.incrementAndGet();
            if (at > 0 && at < compacted) {
                throw new StorageException(StorageException.Kind.EXPIRED, "compacted");
            }
            TreeMap<String, Kv> state = at > 0 ? past(at) : now;
            List<Kv> all = new ArrayList<>(state.subMap(from, end).values());
            boolean more = limit > 0 && all.size() > limit;
            List<Kv> page = more ? all.subList(0, (int) limit) : all;
            longestRange = Math.max(longestRange, page.size());
            return new Page(List.copyOf(page), more, all.size(), revision);
        }
    }

    private TreeMap<String, Kv> past(long at) {
        TreeMap<String, Kv> state = new TreeMap<>();
        for (Write write : log) {
            if (write.revision <= at) {
                if (write.kv == null) {
                    state.remove(write.key);
                } else {
                    state.put(write.key, write.kv);
                }
            }
        }
        return state;
    }

    @Override
    public long revision() {
        await(held);
        answer();
        synchronized (this) {
            return revision;
        }
    }

    @Override
    public Outcome putIf(String key, byte[] value, long expected, long leaseId) {
        answer();
        synchronized (this) {
            Kv current = now.get(key);
            if ((current == null ? 0 : current.modRevision()) != expected) {
                return new Outcome(false, current, revision);
            }
            long written = put(key, value, leaseId);
            if (key.equals(unanswered)) {
                throw new StorageException(StorageException.Kind.UNAVAILABLE, "connection lost");
            }
            return new Outcome(true, null, written);
        }
    }

    @Override
    public Outcome deleteIf(String key, long expected) {
        answer();
        synchronized (this) {
            Kv current = now.get(key);
            if ((current == null ? 0 : current.modRevision()) != expected) {
                return new Outcome(false, current, revision);
            }
            delete(key);
            return new Outcome(true, null, revision);
        }
    }

    @Override
    public Outcome putIfVersion(String key, byte[] value, long expectedVersion) {
        answer();
        synchronized (this) {
            Kv current = now.get(key);
            if ((current == null ? 0 : current.version()) != expectedVersion) {
                return new Outcome(false, current, revision);
            }
            return new Outcome(true, null, put(key, value, 0));
        }
    }

    @Override
    public synchronized long put(String key, byte[] value, long leaseId) {
        Kv previous = now.get(key);
        revision++;
        Kv kv =
                new Kv(
                        key,
                        value,
                        revision,
                        previous == null ? revision : previous.createRevision(),
                        previous == null ? 1 : previous.version() + 1);
        now.put(key, kv);
        note(new Write(revision, key, kv, previous));
        return revision;
    }

    @Override
    public synchronized void delete(String key) {
        Kv previous = now.remove(key);
        if (previous != null) {
            revision++;
            note(new Write(revision, key, null, previous));
        }
    }

    private void note(Write write) {
        log.add(write);
        for (Watcher each : List.copyOf(watchers)) {
            if (write.key.startsWith(each.prefix)) {
                each.listener.onBatch(new Batch(List.of(event(write)), write.revision));
            }
        }
    }

    private static Event event(Write write) {
        Kv kv = write.kv == null ? new Kv(write.key, new byte[0], write.revision, 0, 0) : write.kv;
        return new Event(write.kv == null, kv, write.previous);
    }

    @Override
    public synchronized Watch watch(String prefix, long start, Listener listener) {
        Watcher watcher = new Watcher(prefix, listener);
        for (Write write : log) {
            if (write.revision >= start && write.key.startsWith(prefix)) {
                listener.onBatch(new Batch(List.of(event(write)), write.revision));
            }
        }
        watchers.add(watcher);
        return () -> forget(watcher);
    }

    @Override
    public synchronized Watch watchWithPrevious(String prefix, long start, Listener listener) {
        if (start < compacted) {
            listener.onFailure(new StorageException(StorageException.Kind.EXPIRED, "compacted"));
            return () -> {};
        }
        return watch(prefix, start, listener);
    }

    public synchronized int watches() {
        return watchers.size();
    }

    private synchronized void forget(Watcher watcher) {
        watchers.remove(watcher);
    }

    /** Breaks all watches for good, as a compaction does while they are disconnected. */
    public synchronized void breakWatches() {
        List<Watcher> all = List.copyOf(watchers);
        watchers.clear();
        all.forEach(each ->
                each.listener.onFailure(
                        new StorageException(StorageException.Kind.EXPIRED, "compacted")));
    }

    @Override
    public synchronized void requestProgress() {
        watchers.forEach(each -> each.listener.onBatch(new Batch(List.of(), revision)));
    }

    @Override
    public long grant(long ttlSeconds) {
        answer();
        synchronized (this) {
            return lease++;
        }
    }

    @Override
    public synchronized void compact(long to) {
        if (to <= compacted) {
            throw new StorageException(StorageException.Kind.EXPIRED, "compacted");
        }
        compacted = to;
    }

    /** Compacts up to the present, and frees the memory of all older writes. */
    public synchronized void forgetPast() {
        compacted = revision;
        log.removeIf(write -> write.kv == null || !write.kv.equals(now.get(write.key)));
        log.replaceAll(write -> new Write(write.revision, write.key, write.kv, null));
    }

    /** The revision of the last compaction. */
    public synchronized long compacted() {
        return compacted;
    }
}
