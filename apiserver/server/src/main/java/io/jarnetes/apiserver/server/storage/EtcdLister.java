package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdFeed;
import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches of a resource without a cache. Upstream treats Events like this: they outnumber
 * all other objects, and few clients read them. The feed keeps their number up to date.
 */
final class EtcdLister extends Lister implements EtcdFeed.Sink, CacheLoader.Loadable {

    private static final int MOST_SUSPECTS = 20;

    /** The keys that a list or watch couldn't read. The feed keeps their values up to date. */
    private final Map<String, EtcdKv.Kv> suspects = new ConcurrentSkipListMap<>();

    private final LongAccumulator largestBytes = new LongAccumulator(Math::max, 0);

    private final EtcdKv kv;
    private final EtcdFeed feed;
    private final String prefix;
    private final ObjectDecoder decoder;
    private final Set<EtcdWatcher> watchers = ConcurrentHashMap.newKeySet();
    private volatile Tally tally = new Tally();
    private volatile long compacted;

    /** The number of keys when the feed began, or -1 until it is read, and the change since. */
    private static final class Tally {
        volatile long initial = -1;
        final AtomicLong added = new AtomicLong();
    }

    EtcdLister(EtcdKv kv, EtcdFeed feed, String prefix, ObjectDecoder decoder) {
        this.kv = kv;
        this.feed = feed;
        this.prefix = prefix;
        this.decoder = decoder;
        feed.attach(prefix, this);
    }

    private StoredObject decode(EtcdKv.Kv stored) {
        largestBytes.accumulate(stored.value().length);
        try {
            return decoder.decode(stored.key(), stored.value(), stored.modRevision());
        } catch (UnreadableValueException e) {
            suspect(stored);
            throw e;
        }
    }

    private void suspect(EtcdKv.Kv stored) {
        if (suspects.size() >= MOST_SUSPECTS
                || suspects.putIfAbsent(stored.key(), stored) != null) {
            return;
        }
        // The reader may be behind the feed, which then has passed the repair already.
        EtcdKv.Kv now = null;
        try {
            now = kv.get(stored.key()).kv();
        } finally {
            if (now == null || now.modRevision() != stored.modRevision()) {
                suspects.remove(stored.key(), stored);
            }
        }
    }

    /** Decodes the suspects again, because their values or the encryption keys may have changed. */
    @Override
    public List<StorageException> unreadable(int most) {
        List<StorageException> errors = new ArrayList<>();
        for (EtcdKv.Kv stored : suspects.values().stream().limit(most).toList()) {
            try {
                var _ = decoder.decode(stored.key(), stored.value(), stored.modRevision());
                suspects.remove(stored.key(), stored);
            } catch (UnreadableValueException e) {
                errors.add(e);
            }
        }
        return errors;
    }

    @Override
    Listing newest(Selection selection, String from, long notOlderThan, long limit) {
        return exactly(selection, from, current(notOlderThan), limit);
    }

    @Override
    Listing exactly(Selection selection, String from, long revision, long limit) {
        return range(selection, from, revision).page(limit);
    }

    private EtcdRange range(Selection selection, String from, long revision) {
        return new EtcdRange(kv, this::decode, selection, from, revision, largestBytes.get());
    }

    private long current(long notOlderThan) {
        long revision = kv.revision();
        if (revision < notOlderThan) {
            throw StorageException.tooLarge(notOlderThan, revision);
        }
        return revision;
    }

    @Override
    public ObjectWatch watch(
            Selection selection,
            long resourceVersion,
            boolean bookmarks,
            @Nullable Boolean sendInitialEvents) {
        boolean initial = sendInitialEvents == null ? resourceVersion <= 0 : sendInitialEvents;
        long after = initial || resourceVersion <= 0 ? current(resourceVersion) : resourceVersion;
        EtcdWatcher watcher =
                new EtcdWatcher(
                        range(selection, selection.keyPrefix(), after),
                        initial,
                        bookmarks && Boolean.TRUE.equals(sendInitialEvents),
                        watchers::remove);
        watchers.add(watcher);
        if (after < compacted) {
            watcher.expire();
        }
        return watcher;
    }

    @Override
    void forgetBefore(long revision) {
        compacted = revision;
    }

    @Override
    public int count() {
        Tally now = tally;
        return now.initial < 0 ? 0 : (int) (now.initial + now.added.get());
    }

    @Override
    public String prefix() {
        return prefix;
    }

    @Override
    public boolean ready() {
        return tally.initial >= 0;
    }

    @Override
    public boolean retired() {
        return false;
    }

    @Override
    public void ensureLoaded() {
        record Moment(Tally tally, long added, long revision) {}
        Moment then =
                feed.execute(() -> new Moment(tally, tally.added.get(), feed.revision())).join();
        long keys = kv.range(prefix, EtcdKv.prefixEnd(prefix), 1, then.revision).count();
        then.tally.initial = keys - then.added;
    }

    @Override
    public void onBegin(long revision) {
        tally = new Tally();
    }

    @Override
    public void onEvents(List<EtcdKv.Event> events) {
        for (EtcdKv.Event event : events) {
            largestBytes.accumulate(event.kv().value().length);
            suspects.computeIfPresent(
                    event.kv().key(), (_, _) -> event.deleted() ? null : event.kv());
            if (event.created() || event.deleted()) {
                tally.added.addAndGet(event.deleted() ? -1 : 1);
            }
        }
    }

    @Override
    public void onReset() {
        suspects.clear();
        watchers.forEach(EtcdWatcher::expire);
    }

    @Override
    public boolean mayHaveUnreadable() {
        return false;
    }
}
