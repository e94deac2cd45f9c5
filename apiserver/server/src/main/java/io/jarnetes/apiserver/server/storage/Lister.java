package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Lists and watches of one resource, from its cache or from etcd. */
public abstract sealed class Lister permits CachedLister, EtcdLister {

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

    /**
     * @throws StorageException EXPIRED, TOO_LARGE_REVISION, INVALID
     */
    public Listing list(Selection selection, Query query) {
        String from = selection.keyPrefix();
        if (!query.continueToken().isEmpty()) {
            ContinueToken token = ContinueToken.decode(query.continueToken());
            from = selection.keyPrefix() + token.start();
            return token.revision() == ContinueToken.INCONSISTENT
                    ? newest(selection, from, -1, query.limit())
                    : exactly(selection, from, token.revision(), query.limit());
        }
        boolean exact =
                query.match() == Match.EXACT
                        || (query.match() == Match.UNSET
                                && query.limit() > 0
                                && query.resourceVersion() > 0);
        return exact
                ? exactly(selection, from, query.resourceVersion(), query.limit())
                : newest(selection, from, query.resourceVersion(), query.limit());
    }

    /**
     * @param from the first key
     * @param notOlderThan 0 for any revision, and -1 for etcd's current one
     */
    abstract Listing newest(Selection selection, String from, long notOlderThan, long limit);

    abstract Listing exactly(Selection selection, String from, long revision, long limit);

    /**
     * @param resourceVersion -1 when none was given
     * @param sendInitialEvents null when not given
     */
    public abstract ObjectWatch watch(
            Selection selection,
            long resourceVersion,
            boolean bookmarks,
            @Nullable Boolean sendInitialEvents);

    /** The number of objects; 0 until it is known. */
    public abstract int count();

    /** The size of the JSON that is held in memory. Never waits. */
    public long bytes() {
        return 0;
    }

    /** Some of the objects that are held in memory, evenly spread over their keys. */
    public List<StoredObject> sample(int most) {
        return List.of();
    }

    /** Forgets the revisions that etcd has compacted. */
    abstract void forgetBefore(long revision);

    /** Fails as a list would, if the cache can't decode a value in the selection's range. */
    public void checkDecodable(Selection selection) {}

    /** The errors of the first values that the cache can't read; empty until it is loaded. */
    public List<StorageException> unreadable(int most) {
        return List.of();
    }

    /**
     * Like {@link Storage#announceChanges}, for this resource alone.
     *
     * @param retry is asked after each failure. The cache waits only a few seconds for etcd, which
     *     a busy machine may exceed
     */
    public long announceChanges(BooleanSupplier retry) {
        return announceChanges();
    }

    /** The same without catching up. Only caches announce anything; the others return 0. */
    long announceChanges() {
        return 0;
    }
}
