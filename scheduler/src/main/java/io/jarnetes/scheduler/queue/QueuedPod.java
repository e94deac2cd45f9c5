package io.jarnetes.scheduler.queue;

import io.jarnetes.scheduler.framework.PodInfo;
import java.util.Set;

/**
 * A waiting pod.
 *
 * @param firstNanos when it entered the queue
 * @param addedNanos when it was added, or last failed
 * @param takenNanos when its latest attempt began
 * @param attempts how often scheduling was tried
 * @param refusals how often no node fitted
 * @param errors how many of the latest attempts in a row ended with an error
 * @param refusedBy the plugins that refused it last
 */
public record QueuedPod(
        PodInfo pod,
        long firstNanos,
        long addedNanos,
        long takenNanos,
        int attempts,
        int refusals,
        int errors,
        Set<String> refusedBy) {

    static QueuedPod fresh(PodInfo pod, long nanos) {
        return new QueuedPod(pod, nanos, nanos, nanos, 0, 0, 0, Set.of());
    }

    /** The same entry with the pod's present state. */
    public QueuedPod withPod(PodInfo now) {
        return new QueuedPod(
                now, firstNanos, addedNanos, takenNanos, attempts, refusals, errors, refusedBy);
    }

    QueuedPod attempted(long nanos) {
        return new QueuedPod(
                pod, firstNanos, addedNanos, nanos, attempts + 1, refusals, errors, refusedBy);
    }

    QueuedPod failed(boolean error, long nanos) {
        return new QueuedPod(
                pod,
                firstNanos,
                nanos,
                takenNanos,
                attempts,
                error ? refusals : refusals + 1,
                error ? errors + 1 : 0,
                refusedBy);
    }

    /** The entry after an attempt in which no node fitted. */
    public QueuedPod refused(Set<String> plugins) {
        return new QueuedPod(
                pod, firstNanos, addedNanos, takenNanos, attempts, refusals, errors, plugins);
    }

    String uid() {
        return pod.uid();
    }
}
