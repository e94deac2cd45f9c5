package io.jarnetes.node;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Where the volumes of a {@link VolumeProvisioner} keep their data. */
interface VolumeFolders {

    /** The name by which StorageClasses refer to the provisioner. */
    String provisioner();

    /** The name of the StorageClass that a new cluster gets. */
    default String className() {
        return VolumeSetup.DEFAULT_CLASS;
    }

    /** The {@code volumeBindingMode} of that class. */
    String bindingMode();

    /** Whether a volume that names this provisioner is really one of its own. */
    default boolean owns(KubeObject volume) {
        return true;
    }

    /** Why the claim can't get a folder; empty if it can. */
    Optional<String> refusal(PersistentVolumeClaim claim, StorageClass storageClass);

    /** Creates the claim's folder. Returns false while that is under way. */
    boolean create(PersistentVolumeClaim claim);

    /** Cleans up after {@link #create}, when the claim of this key has its volume or is gone. */
    void forget(String claimKey);

    /** Enters the claim's folder into its new volume. */
    void describe(PersistentVolumeClaim claim, ObjectNode volume);

    /** Deletes a volume's folder if its time has come. Returns false while that is under way. */
    boolean reclaim(PersistentVolume volume);
}
