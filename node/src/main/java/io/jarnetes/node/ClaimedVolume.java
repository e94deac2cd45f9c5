package io.jarnetes.node;

import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Builds the PersistentVolume for a claim, like a provisioner of local directories. */
final class ClaimedVolume {

    static final String DIRECTORY = "/var/lib/jarnetes/volumes/";
    private static final String HOST_NAME = "kubernetes.io/hostname";

    private ClaimedVolume() {}

    /** The name that external provisioners give to the volume of a claim. */
    static String name(KubeObject claim) {
        return "pvc-" + claim.uid();
    }

    /**
     * @param host the host name of the node that the volume is bound to; null if all nodes that the
     *     class allows reach it
     */
    static ObjectNode of(
            PersistentVolumeClaim claim, StorageClass storageClass, @Nullable String host) {
        ObjectNode spec =
                Json.of(
                        "capacity",
                        Json.of("storage", claim.requested().text()),
                        "accessModes",
                        claim.accessModeTrees(),
                        "claimRef",
                        VolumeRules.claimReference(claim),
                        "persistentVolumeReclaimPolicy",
                        storageClass.reclaimPolicy(),
                        "storageClassName",
                        storageClass.name(),
                        "volumeMode",
                        claim.volumeMode());
        String attributes = claim.volumeAttributesClassName();
        Trees.putUnlessEmpty(spec, "volumeAttributesClassName", attributes);
        if (!storageClass.mountOptions().isEmpty()) {
            spec.set("mountOptions", Json.tree(storageClass.mountOptions()));
        }
        Optional<ObjectNode> nodes =
                host == null ? storageClass.allowedNodes() : Optional.of(onlyOn(host));
        nodes.ifPresent(required -> spec.set("nodeAffinity", Json.of("required", required)));
        return Json.of(
                "metadata",
                Json.of(
                        "name",
                        name(claim),
                        "annotations",
                        Json.of(VolumeRules.PROVISIONED_BY, storageClass.provisioner())),
                "spec",
                spec);
    }

    private static ObjectNode onlyOn(String host) {
        ObjectNode expression =
                Json.of("key", HOST_NAME, "operator", "In", "values", List.of(host));
        return Json.of(
                "nodeSelectorTerms", List.of(Json.of("matchExpressions", List.of(expression))));
    }
}
