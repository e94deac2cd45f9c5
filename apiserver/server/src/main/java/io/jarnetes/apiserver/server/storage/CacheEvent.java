package io.jarnetes.apiserver.server.storage;

import org.jspecify.annotations.Nullable;

/**
 * A change as the cache keeps it for watches that start later.
 *
 * @param object the state after the change; for a deletion the last state, with the deletion's
 *     revision
 * @param previous the state before the change; null for a creation. For a deletion it is {@code
 *     object}, so that the history holds only one copy
 * @param plain the event for watches without selectors, which all of them share
 */
record CacheEvent(
        long revision,
        StoredObject object,
        @Nullable StoredObject previous,
        boolean deleted,
        WatchEvent.Change plain) {

    static CacheEvent put(StoredObject object, @Nullable StoredObject previous) {
        WatchEvent.Type type = previous == null ? WatchEvent.Type.ADDED : WatchEvent.Type.MODIFIED;
        return new CacheEvent(
                object.revision(),
                object,
                previous,
                false,
                new WatchEvent.Change(type, object, previous));
    }

    static CacheEvent deleted(StoredObject previous, long revision) {
        StoredObject last = previous.deletedAt(revision);
        return new CacheEvent(
                revision, last, last, true, new WatchEvent.Change(WatchEvent.Type.DELETED, last));
    }

    /** The event for a watch that wants only {@code wanted}; null for none. */
    WatchEvent.@Nullable Change seenBy(Selection wanted) {
        if (!object.key().startsWith(wanted.keyPrefix())) {
            return null;
        }
        if (wanted.all()) {
            return plain;
        }
        StoredObject old = previous;
        boolean before = old != null && wanted.matches(old);
        boolean after = !deleted && wanted.matches(object);
        if (after) {
            WatchEvent.Type type = before ? WatchEvent.Type.MODIFIED : WatchEvent.Type.ADDED;
            return type == plain.type() ? plain : new WatchEvent.Change(type, object);
        }
        if (!before || old == null) {
            return null;
        }
        // The object is no longer selected, so the watch gets a deletion with the last selected
        // state.
        return deleted
                ? plain
                : new WatchEvent.Change(WatchEvent.Type.DELETED, old.deletedAt(object.revision()));
    }
}
