package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import org.jspecify.annotations.Nullable;

/** An event of a watch. */
public sealed interface WatchEvent {

    /** The types as the API names them. */
    enum Type {
        ADDED,
        MODIFIED,
        DELETED
    }

    /**
     * @param object the state after the change; for DELETED the last one, with the deletion's
     *     revision
     * @param previous the state before the change, for MODIFIED; otherwise null
     */
    record Change(Type type, StoredObject object, @Nullable StoredObject previous)
            implements WatchEvent {
        public Change(Type type, StoredObject object) {
            this(type, object, null);
        }

        int bytes() {
            return Math.max(object.json().length, previous == null ? 0 : previous.json().length);
        }
    }

    /**
     * All events up to this revision have been delivered.
     *
     * @param initialEventsEnd whether this is the end of the initial events, in a watch with {@code
     *     sendInitialEvents}
     */
    record Bookmark(long revision, boolean initialEventsEnd) implements WatchEvent {}

    /** The last event of a watch that cannot go on. */
    record Failure(StorageException cause) implements WatchEvent {}
}
