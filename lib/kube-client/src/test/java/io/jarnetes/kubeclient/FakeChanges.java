package io.jarnetes.kubeclient;

import io.jarnetes.kubeclient.FakeStore.Change;
import io.jarnetes.kubemodel.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** The history of a {@link FakeStore}, which watches read and wait for. */
final class FakeChanges {

    private final List<Change> changes = new ArrayList<>();
    private long compacted;

    // Not Object.wait: before JDK 25.0.4, a virtual thread can stay blocked for good after a timed
    // wait (JDK-8373120), and so can every thread that needs the monitor.
    private volatile CountDownLatch nextWrite = new CountDownLatch(1);

    synchronized void add(Change change) {
        changes.add(change);
        wake();
    }

    /** Opens at the next write or {@link #wake}. */
    CountDownLatch next() {
        return nextWrite;
    }

    /** Makes all watches look again. */
    synchronized void wake() {
        CountDownLatch written = nextWrite;
        nextWrite = new CountDownLatch(1);
        written.countDown();
    }

    /** Watches that start before this revision will be told that their version is too old. */
    synchronized void compact(long revision) {
        compacted = revision;
        wake();
    }

    /** The writes of a resource after a revision. */
    synchronized List<Change> after(Resource resource, String namespace, long from) {
        if (from < compacted) {
            String message = "too old resource version: " + from;
            throw ApiException.of(
                    410, Json.of("code", 410, "reason", "Expired", "message", message));
        }
        List<Change> found = new ArrayList<>();
        for (int i = changes.size() - 1; i >= 0 && changes.get(i).revision() > from; i--) {
            Change change = changes.get(i);
            if (change.resource().groupResource().equals(resource.groupResource())
                    && (namespace.isEmpty() || change.object().namespace().equals(namespace))) {
                found.addFirst(change);
            }
        }
        return found;
    }
}
