package io.jarnetes.apiserver.server.storage;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of a list.
 *
 * @param items in key order
 * @param resourceVersion of the whole list
 * @param continueToken empty when this is the end
 * @param remainingItemCount null if unknown
 */
public record Listing(
        List<StoredObject> items,
        String resourceVersion,
        String continueToken,
        @Nullable Long remainingItemCount) {

    /**
     * @param next the key at which another page begins
     * @param left the number of keys from there on. As in upstream's store, any key means another
     *     page, even if its object isn't selected
     */
    static Listing page(
            List<StoredObject> items, long revision, Selection selection, String next, long left) {
        if (left == 0) {
            return whole(items, revision);
        }
        String start = next.substring(selection.keyPrefix().length());
        return new Listing(
                items,
                Long.toString(revision),
                new ContinueToken(revision, start).encode(),
                selection.all() ? Long.valueOf(left) : null);
    }

    static Listing whole(List<StoredObject> items, long revision) {
        return new Listing(items, Long.toString(revision), "", null);
    }

    public Listing withItems(List<StoredObject> others) {
        return new Listing(others, resourceVersion, continueToken, remainingItemCount);
    }

    /** Like {@link #continueToken}, but the next page shows the newest state. */
    public String continueAtNewest() {
        return continueToken.isEmpty()
                ? ""
                : new ContinueToken(
                                ContinueToken.INCONSISTENT,
                                ContinueToken.decode(continueToken).start())
                        .encode();
    }

    /** The same, but without items if they are lazy and etcd has compacted their revision. */
    public Listing withoutExpiredItems() {
        try {
            var _ = items.iterator().hasNext();
            return this;
        } catch (ContinueExpiredException e) {
            return withItems(List.of());
        }
    }
}
