package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.PageSizes;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Lists and watches of one resource. Lists come from the cache, which first catches up with etcd's
 * current revision if the newest state is requested. Only reads at an exact old revision go to
 * etcd.
 */
public final class Lister {

    /** How many snapshots are kept for continue tokens; they share nearly all of their objects. */
    private static final int KEPT_SNAPSHOTS = 64;

    /**
     * What a list has asked for; the rules are in the API's documentation of resourceVersionMatch.
     */
    public enum Match {
        UNSET,
        NOT_OLDER_THAN,
        EXACT
    }

    /**
     * @param resourceVersion -1 when none was given
     * @param limit 0 for none
     * @param continueToken empty for none
     */
    public record Query(long resourceVersion, Match match, long limit, String continueToken) {}

    private final EtcdKv kv;
    private final Cacher cacher;

    private long compacted;
    private final Map<Long, View> snapshots =
            new LinkedHashMap<>() {
                private static final long serialVersionUID = 1;

                @Override
                protected boolean removeEldestEntry(Map.Entry<Long, View> eldest) {
                    return size() > KEPT_SNAPSHOTS;
                }
            };

    Lister(EtcdKv kv, Cacher cacher) {
        this.kv = kv;
        this.cacher = cacher;
    }

    Cacher cacher() {
        return cacher;
    }

    /**
     * @throws StorageException EXPIRED, TOO_LARGE_REVISION, INVALID
     */
    public Listing list(Selection selection, Query query) {
        String from = selection.keyPrefix();
        if (!query.continueToken().isEmpty()) {
            ContinueToken token = ContinueToken.decode(query.continueToken());
            from = selection.keyPrefix() + token.start();
            return token.revision() == ContinueToken.INCONSISTENT
                    ? newest(selection, from, query)
                    : exactly(selection, from, token.revision(), query);
        }
        boolean exact =
                query.match() == Match.EXACT
                        || (query.match() == Match.UNSET
                                && query.limit() > 0
                                && query.resourceVersion() > 0);
        if (exact) {
            return exactly(selection, from, query.resourceVersion(), query);
        }
        if (query.resourceVersion() == 0) {
            // The limit is ignored and the whole list is returned, as by upstream's cache.
            Query whole = new Query(0, query.match(), 0, "");
            return page(cacher.view(0), selection, from, whole);
        }
        return query.resourceVersion() < 0
                ? newest(selection, from, query)
                : page(cacher.view(query.resourceVersion()), selection, from, query);
    }

    /**
     * Fails as a list of the newest state would, if a value in the selection's range can't be
     * decoded.
     */
    public void checkDecodable(Selection selection) {
        if (cacher.mayHaveUnreadable() || !cacher.ready()) {
            cacher.view(kv.revision()).check(selection.keyPrefix(), selection.end());
        }
    }

    /** The errors of the first values that the cache can't read; empty until it is loaded. */
    public List<StorageException> unreadable(int most) {
        return cacher.unreadable(most);
    }

    /**
     * Like {@link Storage#announceChanges}, for this resource alone.
     *
     * @param retry is asked after each failure. The cache waits only a few seconds for etcd, which
     *     a busy machine may exceed
     */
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

    /** The number of objects in the cache; 0 until it is loaded. */
    public int count() {
        return cacher.size();
    }

    /**
     * @param resourceVersion -1 when none was given
     * @param sendInitialEvents null when not given
     */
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

    private Listing newest(Selection selection, String from, Query query) {
        return page(cacher.view(kv.revision()), selection, from, query);
    }

    private Listing exactly(Selection selection, String from, long revision, Query query) {
        View now = cacher.view(0);
        View kept = now.revision() == revision ? now : kept(revision);
        if (kept != null) {
            return page(kept, selection, from, query);
        }
        return past(selection, from, revision, query);
    }

    private Listing page(View view, Selection selection, String from, Query query) {

        List<StoredObject> items = new ArrayList<>();
        String[] next = {""};
        Predicate<StoredObject> take =
                object -> {
                    // As in upstream's store, any further object means another page, even if it
                    // isn't selected.
                    if (query.limit() > 0 && items.size() == query.limit()) {
                        next[0] = items.getLast().key() + '\0';
                        return false;
                    }
                    if (selection.matches(object)) {
                        items.add(object);
                    }
                    return true;
                };
        view.objects().visit(from, selection.end(), take);
        view.check(from, next[0].isEmpty() ? selection.end() : next[0]);
        if (next[0].isEmpty()) {
            return listing(items, view.revision());
        }
        keep(view);
        String start = next[0].substring(selection.keyPrefix().length());
        Long remaining =
                selection.all()
                        ? Long.valueOf(view.objects().countBetween(next[0], selection.end()))
                        : null;
        return new Listing(
                items,
                Long.toString(view.revision()),
                new ContinueToken(view.revision(), start).encode(),
                remaining);
    }

    /** Reads a state for which there is no snapshot any more, page by page from etcd's history. */
    private Listing past(Selection selection, String from, long revision, Query query) {
        List<StoredObject> items = new ArrayList<>();
        String at = from;
        long keys = PageSizes.FIRST_KEYS;
        while (true) {
            EtcdKv.Page page = readPast(selection, at, keys, revision);
            long seen = 0;
            for (EtcdKv.Kv each : page.kvs()) {
                seen++;
                at = each.key() + '\0';
                StoredObject object = cacher.decode(each);
                if (!selection.matches(object)) {
                    continue;
                }
                items.add(object);
                long left = page.count() - seen;
                if (query.limit() > 0 && items.size() == query.limit() && left > 0) {
                    String start = at.substring(selection.keyPrefix().length());
                    return new Listing(
                            items,
                            Long.toString(revision),
                            new ContinueToken(revision, start).encode(),
                            selection.all() ? Long.valueOf(left) : null);
                }
            }
            if (!page.more()) {
                return listing(items, revision);
            }
            keys = PageSizes.keysAfter(page.kvs());
        }
    }

    private EtcdKv.Page readPast(Selection selection, String at, long keys, long revision) {
        try {
            return kv.range(at, selection.end(), keys, revision);
        } catch (StorageException e) {
            if (e.kind() == StorageException.Kind.TOO_LARGE_REVISION) {
                throw new StorageException(
                        StorageException.Kind.TOO_LARGE_REVISION,
                        "Too large resource version: " + revision + ", current: " + kv.revision());
            }
            if (e.kind() != StorageException.Kind.EXPIRED) {
                throw e;
            }
            String start = at.substring(selection.keyPrefix().length());
            String token =
                    start.isEmpty()
                            ? ""
                            : new ContinueToken(ContinueToken.INCONSISTENT, start).encode();
            throw new ContinueExpiredException(e, token);
        }
    }

    private static Listing listing(List<StoredObject> items, long revision) {
        return new Listing(items, Long.toString(revision), "", null);
    }

    private synchronized void keep(View view) {
        if (view.revision() >= compacted) {
            snapshots.put(view.revision(), view);
        }
    }

    /**
     * Drops snapshots and events of revisions that etcd has compacted: they can't be listed any
     * more, and need no memory.
     */
    void forgetBefore(long revision) {
        synchronized (this) {
            compacted = Math.max(compacted, revision);
            snapshots.keySet().removeIf(each -> each < compacted);
        }
        cacher.forgetBefore(revision);
    }

    private synchronized @Nullable View kept(long revision) {
        return snapshots.get(revision);
    }
}
