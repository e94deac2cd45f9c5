package io.jarnetes.examples.website;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import java.util.Map;

/** The objects that a Website needs. The Website owns them, so they are deleted with it. */
record WebsiteObjects(Website website) {

    private static final int PORT = 80;

    private ObjectMeta metadata() {
        ObjectMeta owner = website.getMetadata();
        return new ObjectMetaBuilder()
                .withNamespace(owner.getNamespace())
                .withName(owner.getName())
                .addNewOwnerReference()
                .withApiVersion(website.getApiVersion())
                .withKind(website.getKind())
                .withName(owner.getName())
                .withUid(owner.getUid())
                .withController(true)
                .endOwnerReference()
                .build();
    }

    private Map<String, String> labels() {
        return Map.of("website", website.getMetadata().getName());
    }

    Deployment deployment() {
        return new DeploymentBuilder()
                .withMetadata(metadata())
                .withNewSpec()
                .withReplicas(website.getSpec().getReplicas())
                .withNewSelector()
                .withMatchLabels(labels())
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .withLabels(labels())
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("web")
                .withImage(website.getSpec().getImage())
                .addNewPort()
                .withContainerPort(PORT)
                .endPort()
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }

    Service service() {
        return new ServiceBuilder()
                .withMetadata(metadata())
                .withNewSpec()
                .withSelector(labels())
                .addNewPort()
                .withPort(PORT)
                .endPort()
                .endSpec()
                .build();
    }
}
