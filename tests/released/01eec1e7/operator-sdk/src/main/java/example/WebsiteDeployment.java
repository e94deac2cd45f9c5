package example;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import java.util.Map;

/** The Deployment that a Website needs. The SDK applies it, with the Website as its owner. */
public class WebsiteDeployment extends CRUDKubernetesDependentResource<Deployment, Website> {

    @Override
    protected Deployment desired(Website website, Context<Website> context) {
        Map<String, String> labels = Map.of("website", website.getMetadata().getName());
        return new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace(website.getMetadata().getNamespace())
                .withName(website.getMetadata().getName())
                .endMetadata()
                .withNewSpec()
                .withReplicas(website.getSpec().replicas())
                .withNewSelector()
                .withMatchLabels(labels)
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels)
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage(website.getSpec().image())
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}
