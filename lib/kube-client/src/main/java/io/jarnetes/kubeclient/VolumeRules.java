package io.jarnetes.kubeclient;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * How volumes and claims are bound to each other: the annotations by which the volume binder, the
 * scheduler and provisioners tell each other what they did, and the steps that they share.
 */
public final class VolumeRules {

    /** On a volume or claim that a controller, not the user, bound to the other. */
    public static final String BOUND_BY_CONTROLLER = "pv.kubernetes.io/bound-by-controller";

    /** On a claim that has been bound once. */
    public static final String BIND_COMPLETED = "pv.kubernetes.io/bind-completed";

    /** On a claim of a class with WaitForFirstConsumer: the node that the scheduler chose. */
    public static final String SELECTED_NODE = "volume.kubernetes.io/selected-node";

    /** On a claim: the provisioner that is to create a volume for it. */
    public static final String PROVISIONER = "volume.kubernetes.io/storage-provisioner";

    /** On a volume: the provisioner that created it. */
    public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

    private VolumeRules() {}

    /** The claimRef that binds a volume to this claim. */
    public static ObjectNode claimReference(PersistentVolumeClaim claim) {
        return Json.of(
                "kind", "PersistentVolumeClaim",
                "apiVersion", "v1",
                "namespace", claim.namespace(),
                "name", claim.name(),
                "uid", claim.uid(),
                "resourceVersion", claim.resourceVersion());
    }

    /** Whether both halves of the claim's binding were written once. */
    public static boolean completed(PersistentVolumeClaim claim) {
        return !claim.volumeName().isEmpty() && claim.annotated(BIND_COMPLETED);
    }

    /**
     * The first half of binding: the volume as it is to be written, naming the claim. If the user
     * hadn't already reserved the volume for this claim, an annotation records that a controller
     * did.
     *
     * @return empty if the volume names the claim already
     */
    public static Optional<ObjectNode> reserved(
            PersistentVolume volume, PersistentVolumeClaim claim) {
        if (volume.isFor(claim) && volume.claimUid().equals(claim.uid())) {
            return Optional.empty();
        }
        ObjectNode tree = volume.copy();
        tree.withObjectProperty("spec").set("claimRef", claimReference(claim));
        if (!volume.isFor(claim)) {
            tree.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .put(BOUND_BY_CONTROLLER, "yes");
        }
        return Optional.of(tree);
    }

    /**
     * Deletes a released volume, unless it has changed since it was read: a user may just have
     * rescued it.
     */
    public static void delete(ApiClient client, PersistentVolume volume) {
        ObjectNode options = ApiClient.onlyUid(volume.uid());
        options.withObjectProperty("preconditions")
                .put("resourceVersion", volume.resourceVersion());
        client.deleteIfThere(Resource.PERSISTENT_VOLUMES.path(volume), options);
    }
}
