package io.jarnetes.etcd.client;

import io.jarnetes.etcd.client.kv.KeyValue;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Receives a watch's events in order, on an event loop, so it must not block.
 *
 * <p>{@link #onClosed} is always the last call.
 */
public interface WatchListener {

    /**
     * A change of one key.
     *
     * @param deleted whether the key was deleted; {@code kv} then holds only the key and the
     *     revision of the delete
     * @param previous the state before; null if there was none, it wasn't asked for, or it is
     *     compacted
     */
    record Event(boolean deleted, KeyValue kv, @Nullable KeyValue previous) {
        public Event(boolean deleted, KeyValue kv) {
            this(deleted, kv, null);
        }
    }

    /** The member has created the watch; called again after each reconnection. */
    default void onCreated(long revision) {}

    /**
     * New events; all events of one revision come in the same call.
     *
     * @param revision the store's revision at the member when it sent them
     */
    void onEvents(long revision, List<Event> events);

    /** Everything up to this revision was delivered. */
    default void onProgress(long revision) {}

    /**
     * The watch is over.
     *
     * @param compactRevision above 0 if the next revision to watch is already compacted; the owner
     *     has to read the keys again
     * @param reason null if the owner closed the watch; otherwise the failure of the watch or of
     *     this listener
     */
    void onClosed(long compactRevision, @Nullable EtcdException reason);
}
