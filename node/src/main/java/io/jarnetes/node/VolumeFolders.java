package io.jarnetes.node;

import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Where the volumes of a {@link VolumeProvisioner} keep their data. */
interface VolumeFolders {

    /** The name by which StorageClasses refer to the provisioner. */
    String provisioner();

    /** The {@code volumeBindingMode} of the default StorageClass. */
    String bindingMode();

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
