package io.jarnetes.controllermanager.resourceclaim;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Gives pods the ResourceClaims that they want from templates. */
public final class ResourceClaimController {

    private final ControllerContext context;
    private final Informer pods;
    private final Keyed loop;

    /** Null until a pod has a claim. Only the loop's one worker uses it. */
    private @Nullable GeneratedClaims generated;

    private ResourceClaimController(ControllerContext context) {
        this.context = context;
        this.pods = context.informer(Resource.PODS);
        this.loop = new Keyed(context, "resource_claim", 1, this::reconcile);
    }

    public static Controller start(ControllerContext context) {
        ResourceClaimController controller = new ResourceClaimController(context);
        controller.pods.handle(Informer.Handler.of(controller::podChanged));
        return controller.loop.start();
    }

    private void podChanged(KubeObject pod) {
        if (!pod.at("spec", "resourceClaims").isEmpty()) {
            loop.add(pod.key());
        }
    }

    private void claimChanged(KubeObject claim) {
        OwnerReference owner = claim.controller();
        if (owner != null) {
            pods.get(claim.namespace(), owner.name()).ifPresent(this::podChanged);
        }
    }

    private void templateChanged(KubeObject template) {
        pods.list(template.namespace()).forEach(this::podChanged);
    }

    private void reconcile(String key) {
        if (generated == null
                && context.informers().isServed(Resource.RESOURCE_CLAIMS)
                && context.informers().isServed(Resource.RESOURCE_CLAIM_TEMPLATES)) {
            generated =
                    new GeneratedClaims(
                            context,
                            follow(Resource.RESOURCE_CLAIMS, this::claimChanged),
                            follow(Resource.RESOURCE_CLAIM_TEMPLATES, this::templateChanged));
        }
        GeneratedClaims claims = generated;
        if (claims != null) {
            pods.get(key)
                    .map(Pod::new)
                    .ifPresentOrElse(claims::reconcile, () -> claims.forget(key));
        }
    }

    private Informer follow(Resource resource, Consumer<KubeObject> changed) {
        Informer informer =
                context.informers().of(resource).handle(Informer.Handler.ofBothStates(changed));
        informer.awaitSynced();
        return informer;
    }
}
