package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Folders that are never created, because nothing runs on simulated nodes that could use them. */
final class SimulatedFolders implements VolumeFolders {

    /** The name of a CSI driver can't have a slash, as the provisioner's does. */
    private static final String DRIVER = "simulated.jarnetes.io";

    @Override
    public String provisioner() {
        return VolumeProvisioner.NAME;
    }

    @Override
    public String bindingMode() {
        return "Immediate";
    }

    @Override
    public Optional<String> refusal(PersistentVolumeClaim claim, StorageClass storageClass) {
        return Optional.empty();
    }

    @Override
    public boolean create(PersistentVolumeClaim claim) {
        return true;
    }

    @Override
    public void forget(String claimKey) {}

    @Override
    public void describe(PersistentVolumeClaim claim, ObjectNode volume) {
        if (!claim.volumeAttributesClassName().isEmpty()) {
            // Only a CSI volume may have a VolumeAttributesClass.
            volume.withObjectProperty("spec")
                    .set(
                            "csi",
                            Json.of("driver", DRIVER, "volumeHandle", ClaimedVolume.name(claim)));
            return;
        }
        String folder =
                String.join("_", ClaimedVolume.name(claim), claim.namespace(), claim.name());
        volume.withObjectProperty("spec")
                .set(
                        "hostPath",
                        Json.of(
                                "path",
                                ClaimedVolume.DIRECTORY + folder,
                                "type",
                                "DirectoryOrCreate"));
    }

    @Override
    public boolean reclaim(PersistentVolume volume) {
        return true;
    }
}
