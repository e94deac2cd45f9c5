package io.jarnetes.scheduler.framework;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides which nodes fit a pod. */
public interface FilterPlugin {

    /** Checks one node for the pod that the filter was prepared for. */
    @FunctionalInterface
    interface NodeFilter {
        Verdict test(NodeInfo node);
    }

    /** Upstream's name of the plugin. */
    String name();

    /**
     * Checks whether the pod can't be placed on any node, whatever the nodes are like.
     *
     * @return the reason; null if the nodes need to be checked
     */
    default @Nullable String refuse(PodInfo pod, Snapshot cluster) {
        return null;
    }

    /**
     * Rules out nodes before any plugin checks them, so its reason comes before all others.
     *
     * @return null to leave all nodes to the filters
     */
    default @Nullable NodeFilter narrow(PodInfo pod) {
        return null;
    }

    /**
     * Evaluates the pod and the whole cluster once, before the nodes are checked one by one.
     *
     * @return null if every node fits
     */
    @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster);

    /**
     * Whether {@link #prepare} may give another filter once some of these other pods have come or
     * gone. What a filter reads from the node that it tests doesn't count.
     *
     * <p>Preemption reuses a filter that doesn't depend on its victims. With 100 pods on each node,
     * it then takes a sixth of the time.
     */
    default boolean dependsOn(PodInfo pod, List<PodInfo> others, Snapshot cluster) {
        return false;
    }
}
