package io.jarnetes.status;

import io.jarnetes.kubemodel.Taint;
import java.util.List;
import java.util.Map;

/**
 * What is behind a Service that has no ready endpoints.
 *
 * @param workload such as {@code deployment/web} or {@code pod/web}; empty if there is none
 * @param detail the words of the scheduler, the kubelet or admission; may be empty
 * @param blocked whether a failing webhook refuses a write on the way to a ready endpoint
 * @param nodes the ready nodes that its Pods select, each with the taints that keep them off; none
 *     if a Pod has its node, or is refused
 */
public record Backend(
        String workload,
        State state,
        String detail,
        boolean blocked,
        Map<String, List<Taint>> nodes) {
    /** Stands for a cordon among the taints. */
    public static final Taint CORDON =
            new Taint("node.kubernetes.io/unschedulable", "", Taint.NO_SCHEDULE);

    public enum State {
        NO_WORKLOAD,
        SCALED_TO_ZERO,
        NO_PODS,
        UNSCHEDULED,
        /** A Pod is ready, but the endpoints don't say so. */
        READY,
        /** Its simulated Pod waits for Secrets or ConfigMaps, which the detail names. */
        LACKS_OBJECTS,
        /** Anything else, which the detail explains. */
        STUCK
    }
}
