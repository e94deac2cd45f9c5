package io.jarnetes.apiserver.server.storage;

import io.jarnetes.apiserver.server.storage.etcd.EtcdKv;
import io.jarnetes.apiserver.server.storage.etcd.StorageException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A watch of a resource without a cache. Its reader's thread reads and decodes everything. As
 * upstream's, it has no bookmarks except the one after the initial events.
 */
final class EtcdWatcher implements ObjectWatch {

    private static final int BURST_BYTES = 256 << 10;

    private final EtcdRange start;
    private final Iterator<StoredObject> initial;
    private final EtcdChanges changes;
    private final Consumer<EtcdWatcher> onClose;
    private boolean markEnd;

    /**
     * @param start the state after which the changes begin
     * @param initial whether its objects come first
     * @param markEnd whether a bookmark follows them
     */
    EtcdWatcher(EtcdRange start, boolean initial, boolean markEnd, Consumer<EtcdWatcher> onClose) {
        this.start = start;
        this.initial = initial ? start.iterator() : Collections.emptyIterator();
        this.changes = new EtcdChanges(start.kv(), start.selection().keyPrefix(), start.revision());
        this.markEnd = markEnd;
        this.onClose = onClose;
    }

    @Override
    public List<WatchEvent> next(Duration timeout) throws InterruptedException {
        List<WatchEvent> burst = new ArrayList<>();
        if (ended()) {
            return burst;
        }
        long end = System.nanoTime() + timeout.toNanos();
        try {
            addInitial(burst);
            for (long left = timeout.toNanos();
                    burst.isEmpty() && left >= 0 && !ended();
                    left = end - System.nanoTime()) {
                changes.take(Duration.ofNanos(left)).forEach(event -> add(event, burst));
            }
        } catch (StorageException e) {
            burst.add(
                    new WatchEvent.Failure(
                            e.kind() == StorageException.Kind.EXPIRED ? expired() : e));
            close();
        }
        return burst;
    }

    private void addInitial(List<WatchEvent> burst) {
        long bytes = 0;
        while (bytes < BURST_BYTES && initial.hasNext()) {
            StoredObject object = initial.next();
            bytes += object.json().length;
            burst.add(new WatchEvent.Change(WatchEvent.Type.ADDED, object));
        }
        if (markEnd && !initial.hasNext()) {
            markEnd = false;
            burst.add(new WatchEvent.Bookmark(start.revision(), true));
        }
    }

    private void add(EtcdKv.Event event, List<WatchEvent> burst) {
        if (event.previous() == null && !event.created()) {
            throw expired();
        }
        StoredObject previous = readable(event.previous());
        StoredObject object = event.deleted() ? previous : readable(event.kv());
        if (object == null) {
            if (event.deleted()) {
                // The client may have seen the object while it was readable.
                throw expired();
            }
            return;
        }
        CacheEvent change =
                event.deleted()
                        ? CacheEvent.deleted(object, event.kv().modRevision())
                        : CacheEvent.put(object, previous);
        WatchEvent seen = change.seenBy(start.selection());
        if (seen != null) {
            burst.add(seen);
        }
    }

    /** If a value that isn't an object ended the watch, the next one would meet it again. */
    private @Nullable StoredObject readable(EtcdKv.@Nullable Kv value) {
        try {
            return value == null ? null : start.decode().apply(value);
        } catch (UnreadableValueException e) {
            return null;
        }
    }

    /** Makes the client list again. */
    void expire() {
        changes.fail(expired());
    }

    private static StorageException expired() {
        return new StorageException(
                StorageException.Kind.EXPIRED,
                "The resourceVersion for the provided watch is too old.");
    }

    @Override
    public List<WatchEvent> lastBookmark() {
        return List.of();
    }

    @Override
    public boolean ended() {
        return changes.closed();
    }

    @Override
    public void close() {
        changes.close();
        onClose.accept(this);
    }
}
