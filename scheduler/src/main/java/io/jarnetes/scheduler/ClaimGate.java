package io.jarnetes.scheduler;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.PodResourceClaim;
import io.jarnetes.scheduler.plugins.DynamicResources;
import io.jarnetes.scheduler.queue.SchedulingQueue;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Holds a pod back until its ResourceClaims exist, like the PreEnqueue step of upstream's
 * DynamicResources plugin. Only the scheduling loop's thread calls it.
 */
final class ClaimGate {

    static final Set<String> PLUGIN = Set.of(DynamicResources.NAME);

    /** Before the first list, a DeviceClass would be reported as missing. Other pods wait too. */
    private static final long FIRST_LIST_SECONDS = 2;

    private final Informers informers;
    private final SchedulingQueue queue;

    /** Null until a pod has a claim, so that other clusters don't pay for the watches. */
    private @Nullable Informer claims;

    ClaimGate(Informers informers, SchedulingQueue queue) {
        this.informers = informers;
        this.queue = queue;
    }

    /**
     * The filter for a pod's claims; empty while the pod has to wait for them. Without the API for
     * claims they are ignored, as in Kubernetes 1.33, and the pod waits on its node.
     */
    Optional<DynamicResources> admit(Pod pod) {
        Informer known = pod.at("spec", "resourceClaims").isEmpty() ? null : watch();
        if (known == null || isNoLongerServed(known)) {
            return Optional.of(DynamicResources.NO_CLAIMS);
        }
        List<Optional<KubeObject>> found =
                pod.resourceClaims().stream()
                        .filter(PodResourceClaim::needed)
                        .map(wanted ->
                                known.get(pod.namespace(), wanted.claimName())
                                        .filter(wanted::accepts))
                        .toList();
        if (found.stream().anyMatch(Optional::isEmpty)) {
            return Optional.empty();
        }
        return Optional.of(
                new DynamicResources(
                        found.stream().flatMap(Optional::stream).distinct().toList(),
                        informers.of(Resource.DEVICE_CLASSES).list().stream()
                                .map(KubeObject::name)
                                .collect(Collectors.toSet()),
                        !informers.of(Resource.RESOURCE_SLICES).list().isEmpty()));
    }

    private @Nullable Informer watch() {
        if (claims == null && informers.isServed(Resource.RESOURCE_CLAIMS)) {
            for (Resource each :
                    List.of(
                            Resource.RESOURCE_CLAIMS,
                            Resource.DEVICE_CLASSES,
                            Resource.RESOURCE_SLICES)) {
                informers
                        .of(each)
                        .handle(Informer.Handler.of(_ -> queue.moveRefusedBy(PLUGIN)))
                        .awaitSynced(FIRST_LIST_SECONDS, TimeUnit.SECONDS);
            }
            claims = informers.of(Resource.RESOURCE_CLAIMS);
        }
        return claims;
    }

    /** The API server may have restarted with other flags. A working watch saves the question. */
    private boolean isNoLongerServed(Informer known) {
        return !known.watching() && !informers.isServed(Resource.RESOURCE_CLAIMS);
    }
}
