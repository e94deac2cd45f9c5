package io.jarnetes.kubeclient;

import io.jarnetes.kubeclient.FakeStore.Change;
import io.jarnetes.kubemodel.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The history of a {@link FakeStore}, which watches read and wait for. */
final class FakeChanges {

    private final List<Change> changes = new ArrayList<>();
    private long compacted;

    // Not Object.wait: before JDK 25.0.4, a virtual thread can stay blocked for good after a timed
    // wait (JDK-8373120), and so can every thread that needs the monitor.
    private volatile CountDownLatch nextWrite = new CountDownLatch(1);

    synchronized void add(Change change) {
        changes.add(change);
        CountDownLatch written = nextWrite;
        nextWrite = new CountDownLatch(1);
        written.countDown();
    }

    /** Watches that start before this revision will be told that their version is too old. */
    synchronized void compact(long revision) {
        compacted = revision;
    }

    /** The writes of a resource after a revision; waits up to {@code limit} for the first one. */
    List<Change> after(Resource resource, String namespace, long from, Duration limit)
            throws InterruptedException {
        CountDownLatch written = nextWrite;
        List<Change> found = matching(resource, namespace, from);
        if (found.isEmpty() && written.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
            found = matching(resource, namespace, from);
        }
        return found;
    }

    private synchronized List<Change> matching(Resource resource, String namespace, long from) {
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
