package io.jarnetes.etcd.storage.mvcc.watch;

import io.jarnetes.etcd.storage.mvcc.kv.Event;
import java.util.List;

/**
 * A response to a watcher. All events of one revision come in the same response.
 *
 * @param watchId the watcher; {@link WatchStream#PROGRESS_WATCH_ID} in the answer to a progress
 *     request for the whole stream
 * @param events in revision order; empty for progress and for a compaction
 * @param revision the store's revision when the response was made: all events up to it have been
 *     sent
 * @param compactRevision not 0 if the watcher needs compacted revisions and was therefore removed
 */
public record WatchResponse(long watchId, List<Event> events, long revision, long compactRevision) {

    /** The objects of an event, or of a response. */
    private static final int OVERHEAD_BYTES = 96;

    /** An estimate of its memory. */
    public long bytes() {
        long bytes = OVERHEAD_BYTES;
        for (Event event : events) {
            bytes += OVERHEAD_BYTES + event.kv().key().length + event.kv().value().length;
        }
        return bytes;
    }

    /** Whether the response has no events and only reports the revision. */
    public boolean isProgress() {
        return events.isEmpty() && compactRevision == 0;
    }
}
