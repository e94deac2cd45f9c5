package io.jarnetes.node;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Folders that are never created, because nothing runs on simulated nodes that could use them. */
final class SimulatedFolders implements VolumeFolders {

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
