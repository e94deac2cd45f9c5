package io.jarnetes.scheduler;

import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Family;
import io.jarnetes.base.metrics.Metrics.Gauge;
import io.jarnetes.base.metrics.Metrics.Histogram;
import io.jarnetes.scheduler.queue.QueuedPod;
import io.jarnetes.scheduler.queue.SchedulingQueue;

/** Upstream's metrics of scheduling. An attempt begins when its pod is taken from the queue. */
final class SchedulerMetrics {

    /** Pods with this many attempts or more share one series. */
    private static final int MANY_ATTEMPTS = 15;

    private final Family<Counter> attempts;
    private final Family<Histogram> attemptDurations;
    private final Histogram algorithmDurations;
    private final Family<Histogram> podDurations;

    SchedulerMetrics(Metrics metrics, SchedulingQueue queue) {
        attempts =
                metrics.counters(
                        "scheduler_schedule_attempts_total",
                        "[STABLE] Attempts to schedule a pod, by their result.",
                        "profile",
                        "result");
        attemptDurations =
                metrics.histograms(
                        "scheduler_scheduling_attempt_duration_seconds",
                        "[STABLE] Duration of an attempt to schedule a pod, with its binding.",
                        Metrics.exponential(0.001, 2, 15),
                        "profile",
                        "result");
        algorithmDurations =
                metrics.histogram(
                        "scheduler_scheduling_algorithm_duration_seconds",
                        "[ALPHA] Duration of the search for a node.",
                        Metrics.exponential(0.001, 2, 15));
        podDurations =
                metrics.histograms(
                        "scheduler_pod_scheduling_sli_duration_seconds",
                        "[BETA] Time from a pod's entry into the queue until it is bound.",
                        Metrics.exponential(0.01, 2, 20),
                        "attempts");
        Family<Gauge> pending =
                metrics.gauges(
                        "scheduler_pending_pods",
                        "[STABLE] Pods that wait to be scheduled.",
                        "queue");
        pending.with("active").from(() -> queue.sizes()[0]);
        pending.with("backoff").from(() -> queue.sizes()[1]);
        pending.with("unschedulable").from(() -> queue.sizes()[2]);
    }

    /** The search for a node is over, with or without success. */
    void searched(QueuedPod queued) {
        algorithmDurations.observeSince(queued.takenNanos());
    }

    void scheduled(QueuedPod queued) {
        ended(queued, "scheduled");
        int count = queued.attempts();
        podDurations
                .with(count >= MANY_ATTEMPTS ? MANY_ATTEMPTS + "+" : Integer.toString(count))
                .observeSince(queued.firstNanos());
    }

    void unschedulable(QueuedPod queued) {
        ended(queued, "unschedulable");
    }

    void failed(QueuedPod queued) {
        ended(queued, "error");
    }

    private void ended(QueuedPod queued, String result) {
        String profile = queued.pod().pod().schedulerName();
        attempts.with(profile, result).inc();
        attemptDurations.with(profile, result).observeSince(queued.takenNanos());
    }
}
