package io.jarnetes.base.metrics;

import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.base.metrics.Metrics.Histogram;
import java.util.function.DoubleSupplier;

/** client-go's metrics of one work queue. */
public final class QueueMetrics {

    private final Counter adds;
    private final Histogram waits;
    private final Gauge depth;

    /**
     * @param name no other queue of the program has it
     */
    public QueueMetrics(Metrics metrics, String name) {
        adds =
                metrics.counters(
                                "workqueue_adds_total",
                                "[BETA] Items added to a work queue.",
                                "name")
                        .with(name);
        waits =
                metrics.histograms(
                                "workqueue_queue_duration_seconds",
                                "[BETA] How long items waited in a work queue.",
                                Metrics.exponential(10e-9, 10, 10),
                                "name")
                        .with(name);
        depth =
                metrics.gauges("workqueue_depth", "[BETA] Items that wait in a work queue.", "name")
                        .with(name);
    }

    /** Reads the number of waiting items from this source at every scrape. */
    public void depthFrom(DoubleSupplier source) {
        depth.from(source);
    }

    public void added() {
        adds.inc();
    }

    public void taken(long waitedNanos) {
        waits.observe(waitedNanos / 1e9);
    }
}
