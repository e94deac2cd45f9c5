package example;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import java.util.List;

/** Reports in a Website's status how far its Deployment has rolled out. */
@Workflow(dependents = @Dependent(type = WebsiteDeployment.class))
public class WebsiteReconciler implements Reconciler<Website> {

    @Override
    public UpdateControl<Website> reconcile(Website website, Context<Website> context) {
        Deployment deployment = context.getSecondaryResource(Deployment.class).orElseThrow();
        int ready = count(deployment.getStatus().getReadyReplicas());
        Condition condition =
                new ConditionBuilder()
                        .withType("Ready")
                        .withStatus(
                                isRolledOut(deployment, website.getSpec().replicas())
                                        ? "True"
                                        : "False")
                        .withObservedGeneration(website.getMetadata().getGeneration())
                        .build();
        // The SDK uses server-side apply, so the patch has only the fields that the operator owns.
        Website patch =
                Website.named(
                        website.getMetadata().getNamespace(), website.getMetadata().getName());
        patch.setStatus(new Website.Status(ready, List.of(condition)));
        return UpdateControl.patchStatus(patch);
    }

    private static boolean isRolledOut(Deployment deployment, int wanted) {
        DeploymentStatus status = deployment.getStatus();
        return deployment.getMetadata().getGeneration().equals(status.getObservedGeneration())
                && count(status.getReplicas()) == wanted
                && count(status.getUpdatedReplicas()) == wanted
                && count(status.getReadyReplicas()) == wanted;
    }

    private static int count(Integer replicas) {
        return replicas == null ? 0 : replicas;
    }
}
