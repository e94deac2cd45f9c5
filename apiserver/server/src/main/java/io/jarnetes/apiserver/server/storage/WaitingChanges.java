package io.jarnetes.apiserver.server.storage;

import io.jarnetes.base.metrics.QueueMetrics;
import java.util.ArrayDeque;

/** Measures the changes in a watcher's queue. Used under the watcher's lock. */
final class WaitingChanges {

    private final QueueMetrics metrics;
    private final ArrayDeque<Long> arrivalNanos = new ArrayDeque<>();
    private volatile int depth;

    WaitingChanges(QueueMetrics metrics) {
        this.metrics = metrics;
        metrics.depthFrom(() -> depth);
    }

    void added() {
        arrivalNanos.add(System.nanoTime());
        depth = arrivalNanos.size();
        metrics.added();
    }

    void taken() {
        metrics.taken(System.nanoTime() - arrivalNanos.remove());
        depth = arrivalNanos.size();
    }
}
