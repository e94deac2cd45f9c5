package io.jarnetes.controllermanager.deployment;

import io.jarnetes.kubemodel.IntOrPercent;
import io.jarnetes.kubemodel.objects.workloads.Deployment;

/**
 * How far the number of pods may deviate during a rolling update.
 *
 * @param replicas the number that the Deployment asks for
 * @param surge how many pods more may exist; 0 for Recreate
 * @param unavailable how many pods may be unavailable
 */
record Bounds(int replicas, int surge, int unavailable) {

    static Bounds of(Deployment deployment) {
        int replicas = deployment.replicas();
        if (!deployment.rolling()) {
            return new Bounds(replicas, 0, 0);
        }
        int surge = IntOrPercent.roundedUp(deployment.maxSurge(), replicas, 0);
        if (replicas == 0) {
            return new Bounds(replicas, surge, 0);
        }
        int unavailable = IntOrPercent.roundedDown(deployment.maxUnavailable(), replicas, 0);
        // If both were 0, no rollout could make progress; percentages can round to that.
        if (surge == 0 && unavailable == 0) {
            unavailable = 1;
        }
        return new Bounds(replicas, surge, Math.min(unavailable, replicas));
    }

    /** The most pods that may exist at the same time. */
    int most() {
        return Math.clamp((long) replicas + surge, 0, Integer.MAX_VALUE);
    }

    /** The fewest pods that must be available. */
    int least() {
        return replicas - unavailable;
    }
}
