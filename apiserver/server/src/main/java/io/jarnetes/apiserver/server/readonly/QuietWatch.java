package io.jarnetes.apiserver.server.readonly;

import io.jarnetes.apiserver.server.storage.ObjectWatch;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.apiserver.server.storage.WatchEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A watch of objects that never change: it has its initial events, and then stays quiet. */
final class QuietWatch implements ObjectWatch {
    private static final int BURST_BYTES = 256 * 1024;

    private final long revision;
    private final boolean bookmarks;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Iterator<StoredObject> initial;
    private boolean endUnmarked;

    /**
     * @param marksEnd whether a bookmark follows the initial events
     */
    QuietWatch(List<StoredObject> initial, long revision, boolean bookmarks, boolean marksEnd) {
        this.initial = initial.iterator();
        this.revision = revision;
        this.bookmarks = bookmarks;
        this.endUnmarked = bookmarks && marksEnd;
    }

    @Override
    public List<WatchEvent> next(Duration timeout) throws InterruptedException {
        List<WatchEvent> events = new ArrayList<>();
        for (long bytes = 0; bytes < BURST_BYTES && initial.hasNext(); ) {
            StoredObject object = initial.next();
            events.add(new WatchEvent.Change(WatchEvent.Type.ADDED, object));
            bytes += object.json().length;
        }
        if (!events.isEmpty()) {
            return events;
        }
        // The watch may last for an hour, and shouldn't keep the objects in memory.
        initial = List.<StoredObject>of().iterator();
        if (endUnmarked) {
            endUnmarked = false;
            return List.of(new WatchEvent.Bookmark(revision, true));
        }
        boolean _ = closed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
        return List.of();
    }

    @Override
    public List<WatchEvent> lastBookmark() {
        return bookmarks && !endUnmarked && !initial.hasNext()
                ? List.of(new WatchEvent.Bookmark(revision, false))
                : List.of();
    }

    @Override
    public boolean ended() {
        return closed.getCount() == 0;
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
