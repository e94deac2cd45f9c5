package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches from the cache, which first catches up with etcd's current revision if the
 * newest state is requested. Only reads at an exact old revision go to etcd.
 */
final class CachedLister extends Lister {

    private final EtcdKv kv;
    private final Cacher cacher;

    CachedLister(EtcdKv kv, Cacher cacher) {
        this.kv = kv;
        this.cacher = cacher;
    }

    Cacher cacher() {
        return cacher;
    }

    @Override
    Listing newest(Selection selection, String from, long notOlderThan, long limit) {
        View view = cacher.view(notOlderThan < 0 ? kv.revision() : notOlderThan, selection);
        // With version 0, upstream's cache ignores the limit.
        return view.page(selection, from, notOlderThan == 0 ? 0 : limit, cacher::keep);
    }

    @Override
    Listing exactly(Selection selection, String from, long revision, long limit) {
        View now = cacher.view(0);
        View kept = now.revision() == revision ? now : cacher.kept(revision);
        return kept == null
                ? new EtcdRange(
                                kv,
                                cacher::decode,
                                selection,
                                from,
                                revision,
                                cacher.largestBytes())
                        .page(limit)
                : kept.page(selection, from, limit, cacher::keep);
    }

    @Override
    public ObjectWatch watch(
            Selection selection,
            long resourceVersion,
            boolean bookmarks,
            @Nullable Boolean sendInitialEvents) {
        long wanted = resourceVersion < 0 ? kv.revision() : resourceVersion;
        if (Boolean.TRUE.equals(sendInitialEvents)) {
            return cacher.watchFromState(selection, bookmarks, wanted, bookmarks);
        }
        if (resourceVersion > 0) {
            return cacher.watchSince(selection, bookmarks, resourceVersion);
        }
        if (Boolean.FALSE.equals(sendInitialEvents)) {
            return cacher.watchSince(selection, bookmarks, cacher.view(wanted).revision());
        }
        return cacher.watchFromState(selection, bookmarks, wanted, false);
    }

    @Override
    public void checkDecodable(Selection selection) {
        if (cacher.mayHaveUnreadable() || !cacher.ready()) {
            cacher.view(kv.revision()).check(selection.keyPrefix(), selection.end());
        }
    }

    @Override
    public List<StorageException> unreadable(int most) {
        return cacher.unreadable(most);
    }

    @Override
    public long announceChanges(BooleanSupplier retry) {
        while (true) {
            try {
                cacher.view(kv.revision());
                return cacher.announceChanges();
            } catch (StorageException e) {
                if (e.isRefusal() || !retry.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    @Override
    long announceChanges() {
        return cacher.announceChanges();
    }

    @Override
    public int count() {
        return cacher.size();
    }

    @Override
    public long bytes() {
        return cacher.bytes();
    }

    @Override
    public List<StoredObject> sample(int most) {
        SortedSnapshot<StoredObject> all = cacher.objects();
        int step = Math.ceilDiv(all.size(), most);
        return IntStream.iterate(0, i -> i < all.size(), i -> i + step).mapToObj(all::at).toList();
    }

    @Override
    void forgetBefore(long revision) {
        cacher.forgetBefore(revision);
    }
}
