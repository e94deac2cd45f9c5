package io.jarnetes.controllermanager.deployment;

import io.jarnetes.controllermanager.framework.Hashes;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import tools.jackson.databind.node.ObjectNode;

/** Builds the ReplicaSet for a Deployment's present template. */
final class NewReplicaSet {
    private NewReplicaSet() {}

    /** Has no replicas yet. Its name contains the hash of the template. */
    static ObjectNode of(Deployment deployment) {
        ObjectNode template = (ObjectNode) deployment.template().deepCopy();
        int collisions = deployment.collisionCount();
        String hash = Hashes.template(template, collisions);
        template.withObjectProperty("metadata")
                .withObjectProperty("labels")
                .put(ReplicaSets.HASH_LABEL, hash);
        ObjectNode selector =
                deployment.selectorTree() instanceof ObjectNode object
                        ? object.deepCopy()
                        : Trees.object();
        selector.withObjectProperty("matchLabels").put(ReplicaSets.HASH_LABEL, hash);
        ObjectNode metadata =
                Json.of(
                        "name", name(deployment, hash),
                        "namespace", deployment.namespace(),
                        "labels", Trees.at(template, "metadata", "labels").deepCopy());
        metadata.withArrayProperty("ownerReferences")
                .add(Resource.DEPLOYMENTS.controllerReference(deployment).tree());
        ObjectNode spec = Json.of("replicas", 0, "selector", selector, "template", template);
        int minReadySeconds = deployment.minReadySeconds();
        if (minReadySeconds != 0) {
            spec.put("minReadySeconds", minReadySeconds);
        }
        return Json.of("metadata", metadata, "spec", spec);
    }

    private static String name(Deployment deployment, String hash) {
        int room = 253 - 1 - hash.length();
        String name = deployment.name();
        return (name.length() > room ? name.substring(0, room) : name) + "-" + hash;
    }
}
