package io.jarnetes.controllermanager.resourceclaim;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives pods the ResourceClaims that they want from templates, and releases claims after use. */
public final class ResourceClaimController {

    /** The index of claims by the UIDs of their controller and their consumers. */
    static final String BY_POD = "pod-uid";

    /** The index of pods by the keys of their ResourceClaims. */
    private static final String BY_CLAIM = "resource-claim";

    /** The key that starts the search for claims which no pod names. */
    private static final String SEARCH = "";

    /** Keeps that search out of the cluster's start. */
    static final Duration SEARCH_DELAY = Duration.ofSeconds(5);

    private record Parts(GeneratedClaims generated, Reservations reservations) {}

    private final ControllerContext context;
    private final Informer pods;
    private final Keyed loop;

    /** Null until there is a claim, or a pod that wants one. Only the one worker sets it. */
    private volatile @Nullable Parts parts;

    private ResourceClaimController(ControllerContext context) {
        this.context = context;
        this.pods = context.informer(Resource.PODS);
        this.loop = new Keyed(context, "resource_claim", 1, this::reconcile);
    }

    public static Controller start(ControllerContext context) {
        ResourceClaimController controller = new ResourceClaimController(context);
        controller.pods.handle(Informer.Handler.of(controller::podChanged));
        controller.loop.addAfter(SEARCH, SEARCH_DELAY);
        return controller.loop.start();
    }

    private void podChanged(KubeObject pod) {
        enqueuePod(pod);
        // A scheduler also reserves claims that the pod doesn't name, for extended resources.
        if (parts instanceof Parts(_, Reservations known)) {
            known.claims().byIndex(BY_POD, pod.uid()).forEach(claim -> loop.add(claim.key()));
        }
    }

    private void claimChanged(KubeObject claim) {
        loop.add(claim.key());
        pods.byIndex(BY_CLAIM, claim.key()).forEach(this::enqueuePod);
    }

    private void templateChanged(KubeObject template) {
        pods.list(template.namespace()).forEach(this::enqueuePod);
    }

    private void enqueuePod(KubeObject pod) {
        if (!pod.at("spec", "resourceClaims").isEmpty()) {
            loop.add(pod.key());
        }
    }

    /** A key stands for both the pod and the claim of that name. */
    private void reconcile(String key) {
        if (parts == null && context.informers().isServed(Resource.RESOURCE_CLAIMS)) {
            if (key.equals(SEARCH)) {
                // The garbage collector has this informer too, so it costs no further watch.
                loop.watch(context.informers().ofMetadata(Resource.RESOURCE_CLAIMS));
            } else if (context.informers().isServed(Resource.RESOURCE_CLAIM_TEMPLATES)) {
                parts = startParts();
            }
        }
        if (parts instanceof Parts(GeneratedClaims generated, Reservations reservations)) {
            reservations.claims().get(key).ifPresent(reservations::release);
            Optional<Pod> pod = pods.get(key).map(Pod::new);
            pod.ifPresentOrElse(generated::reconcile, () -> generated.forget(key));
            pod.ifPresent(reservations::reserve);
        }
    }

    private Parts startParts() {
        pods.index(BY_CLAIM, ResourceClaimController::claimsOf);
        Informer claims = follow(Resource.RESOURCE_CLAIMS, this::claimChanged);
        Informer templates = follow(Resource.RESOURCE_CLAIM_TEMPLATES, this::templateChanged);
        claims.index(BY_POD, ResourceClaimController::podsOf);
        return new Parts(
                new GeneratedClaims(context, claims, templates),
                new Reservations(context.client(GeneratedClaims.ACCOUNT), pods, claims));
    }

    private static List<String> claimsOf(KubeObject pod) {
        return new Pod(pod)
                .resourceClaims().stream()
                        .map(wanted -> KubeObject.key(pod.namespace(), wanted.claimName()))
                        .toList();
    }

    private static List<String> podsOf(KubeObject claim) {
        List<String> uids = new ArrayList<>(Reservations.consumers(claim));
        OwnerReference owner = claim.controller();
        if (owner != null) {
            uids.add(owner.uid());
        }
        return uids;
    }

    private Informer follow(Resource resource, Consumer<KubeObject> changed) {
        Informer informer = context.informers().of(resource).handle(Informer.Handler.of(changed));
        informer.awaitSynced();
        return informer;
    }
}
