package io.jarnetes.node;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import tools.jackson.databind.node.ObjectNode;

/**
 * The VolumeAttributesClasses of simulated volumes. Their parameters have no effect.
 *
 * @param administrator reads the classes, which the provisioner's role doesn't allow
 */
record VolumeAttributes(ApiClient client, ApiClient administrator, EventRecorder events) {

    private static final String CURRENT = "currentVolumeAttributesClassName";

    /** Whether a bound claim asks for another class than it has. */
    static boolean isChanged(PersistentVolumeClaim claim) {
        String wanted = claim.volumeAttributesClassName();
        return claim.bound() && !wanted.isEmpty() && !wanted.equals(claim.text("status", CURRENT));
    }

    /**
     * Checks the claim's class, if it has one.
     *
     * @param reason of the event if the class can't be used
     * @throws ApiException then, so that the claim is tried again
     */
    void check(PersistentVolumeClaim claim, String reason) {
        String name = claim.volumeAttributesClassName();
        if (!name.isEmpty()
                && administrator
                        .find(Resource.VOLUME_ATTRIBUTES_CLASSES, "", name)
                        .filter(found -> found.text("driverName").equals(VolumeProvisioner.NAME))
                        .isEmpty()) {
            String message =
                    "there is no VolumeAttributesClass %s with the driverName %s"
                            .formatted(name, VolumeProvisioner.NAME);
            events.warning(claim, reason, message);
            throw ApiException.retryLater(message);
        }
    }

    /** Moves a volume to its claim's new class. Until then, the old class can't be deleted. */
    void modify(PersistentVolumeClaim claim, PersistentVolume volume) {
        check(claim, "VolumeModifyFailed");
        String wanted = claim.volumeAttributesClassName();
        // A volume that was created without a class isn't a CSI volume, and so can't name one.
        if (!volume.driver().isEmpty() && !volume.volumeAttributesClassName().equals(wanted)) {
            ObjectNode changed = volume.copy();
            Trees.child(changed, "spec").put("volumeAttributesClassName", wanted);
            client.update(Resource.PERSISTENT_VOLUMES, changed);
        }
        ObjectNode tree = claim.copy();
        Trees.child(tree, "status").put(CURRENT, wanted);
        client.update(Resource.PERSISTENT_VOLUME_CLAIMS, tree, "status");
        events.normal(
                claim, "VolumeModifySuccessful", "Volume has the VolumeAttributesClass " + wanted);
    }
}
