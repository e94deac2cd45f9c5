package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.scheduler.queue.SchedulingQueue;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Holds a pod back until its ResourceClaims exist, like the PreEnqueue step of upstream's
 * DynamicResources plugin. No devices are allocated. Only the scheduling loop's thread calls it.
 */
final class ClaimGate {

    static final Set<String> PLUGIN = Set.of("DynamicResources");

    private final Informers informers;
    private final SchedulingQueue queue;

    /** Null until a pod has a claim, so that other clusters don't pay for the watch. */
    private @Nullable Informer claims;

    ClaimGate(Informers informers, SchedulingQueue queue) {
        this.informers = informers;
        this.queue = queue;
    }

    /** A cluster without the API for claims ignores them, as Kubernetes 1.33 does. */
    boolean admits(Pod pod) {
        if (pod.at("spec", "resourceClaims").isEmpty()) {
            return true;
        }
        if (claims == null && informers.isServed(Resource.RESOURCE_CLAIMS)) {
            claims =
                    informers
                            .of(Resource.RESOURCE_CLAIMS)
                            .handle(Informer.Handler.of(_ -> queue.moveRefusedBy(PLUGIN)));
        }
        return pod.resourceClaims().stream()
                        .filter(PodResourceClaim::needed)
                        .allMatch(this::isUsable)
                || isNoLongerServed();
    }

    /** The API server may have restarted with other flags. A working watch saves the question. */
    private boolean isNoLongerServed() {
        return claims != null
                && !claims.watching()
                && !informers.isServed(Resource.RESOURCE_CLAIMS);
    }

    private boolean isUsable(PodResourceClaim wanted) {
        return claims == null
                || claims.get(wanted.pod().namespace(), wanted.claimName())
                        .filter(wanted::accepts)
                        .isPresent();
    }
}
