package io.jarnetes.controllermanager.volume;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the phase of volumes, and applies the reclaim policy of released ones. */
final class VolumePhases {

    /** The index of claims by the volume that they name. */
    static final String BY_VOLUME = "volume";

    private static final String MIGRATED_TO = "pv.kubernetes.io/migrated-to";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer volumes;
    private final Informer claims;

    VolumePhases(ApiClient client, EventRecorder events, Informer volumes, Informer claims) {
        this.client = client;
        this.events = events;
        this.volumes = volumes;
        this.claims = claims;
        claims.index(BY_VOLUME, claim -> List.of(new PersistentVolumeClaim(claim).volumeName()));
    }

    void reconcile(String name) {
        PersistentVolume volume =
                volumes.get(name).map(PersistentVolume::new).map(this::migrated).orElse(null);
        if (volume == null) {
            return;
        }
        String uid = volume.claimUid();
        if (uid.isEmpty()) {
            // A volume that has only lost its claimRef is bound again, so don't offer its data.
            if (volume.claimed() || !hasBoundClaim(name)) {
                phase(volume, "Available", "");
            }
            return;
        }
        PersistentVolumeClaim claim = claim(volume, uid).orElse(null);
        if (claim == null) {
            release(volume);
        } else if (claim.volumeName().equals(name)) {
            phase(volume, "Bound", "");
        } else if (claim.volumeName().isEmpty()) {
            explainModes(volume, claim);
        } else if (volume.annotated(VolumeRules.PROVISIONED_BY)
                && volume.reclaimPolicy().equals("Delete")) {
            release(volume);
        } else {
            unbind(volume);
        }
    }

    /** Names the CSI driver that looks after a volume of a former in-tree plugin. */
    private PersistentVolume migrated(PersistentVolume volume) {
        String driver =
                InTreePlugins.driver(volume.annotation(VolumeRules.PROVISIONED_BY)).orElse("");
        if (driver.isEmpty() || volume.annotation(MIGRATED_TO).equals(driver)) {
            return volume;
        }
        ObjectNode tree = volume.copy();
        tree.withObjectProperty("metadata")
                .withObjectProperty("annotations")
                .put(MIGRATED_TO, driver);
        return new PersistentVolume(client.update(Resource.PERSISTENT_VOLUMES, tree));
    }

    private boolean hasBoundClaim(String volume) {
        return PersistentVolumeClaim.all(claims.byIndex(BY_VOLUME, volume)).stream()
                .anyMatch(VolumeRules::completed);
    }

    /** The claim's half of the binding is missing. It never comes if the modes differ. */
    private void explainModes(PersistentVolume volume, PersistentVolumeClaim claim) {
        if (volume.volumeMode().equals(claim.volumeMode())) {
            return;
        }
        String message =
                "Cannot bind PersistentVolume %sto requested PersistentVolumeClaim %sdue to incompatible volumeMode.";
        events.warning(volume, "VolumeMismatch", message.formatted("", '"' + claim.name() + "\" "));
        events.warning(claim, "VolumeMismatch", message.formatted('"' + volume.name() + "\" ", ""));
    }

    /**
     * The claim with that UID. Asks the server if need be: a volume must not be released because an
     * informer lags.
     */
    private Optional<PersistentVolumeClaim> claim(PersistentVolume volume, String uid) {
        String namespace = volume.claimNamespace();
        String name = volume.claimName();
        Optional<PersistentVolumeClaim> known =
                claims.get(namespace, name)
                        .map(PersistentVolumeClaim::new)
                        .filter(claim -> claim.uid().equals(uid));
        return known.isPresent() || isOver(volume)
                ? known
                : client.find(Resource.PERSISTENT_VOLUME_CLAIMS, namespace, name)
                        .map(PersistentVolumeClaim::new)
                        .filter(claim -> claim.uid().equals(uid));
    }

    private static boolean isOver(PersistentVolume volume) {
        String phase = volume.phase();
        return phase.equals("Released") || phase.equals("Failed");
    }

    private void release(PersistentVolume volume) {
        PersistentVolume released = isOver(volume) ? volume : phase(volume, "Released", "");
        if (released.deleting() || !released.annotation(MIGRATED_TO).isEmpty()) {
            return;
        }
        if (released.reclaimPolicy().equals("Recycle")) {
            fail(released, "VolumeFailedRecycle", "No recycler plugin found for the volume!");
        } else if (released.reclaimPolicy().equals("Delete")
                && !InTreePlugins.deletedExternally(released)) {
            InTreePlugins.refusalToDelete(released)
                    .ifPresentOrElse(
                            refusal -> fail(released, "VolumeFailedDelete", refusal),
                            () -> VolumeRules.delete(client, released));
        }
    }

    private void fail(PersistentVolume volume, String reason, String message) {
        if (!volume.phase().equals("Failed")) {
            events.warning(phase(volume, "Failed", message), reason, message);
        }
    }

    /**
     * Frees a volume whose claim took another one. If the user had reserved it, the reservation
     * stays.
     */
    private void unbind(PersistentVolume volume) {
        ObjectNode tree = volume.copy();
        if (!volume.annotated(VolumeRules.BOUND_BY_CONTROLLER)) {
            tree.withObjectProperty("spec").withObjectProperty("claimRef").remove("uid");
        } else {
            tree.withObjectProperty("spec").remove("claimRef");
            tree.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .remove(VolumeRules.BOUND_BY_CONTROLLER);
        }
        phase(
                new PersistentVolume(client.update(Resource.PERSISTENT_VOLUMES, tree)),
                "Available",
                "");
    }

    PersistentVolume phase(PersistentVolume volume, String phase, String message) {
        if (volume.phase().equals(phase)) {
            return volume;
        }
        ObjectNode tree = volume.copy();
        ObjectNode status = tree.withObjectProperty("status");
        status.put("phase", phase);
        if (message.isEmpty()) {
            status.remove("message");
        } else {
            status.put("message", message);
        }
        return new PersistentVolume(client.update(Resource.PERSISTENT_VOLUMES, tree, "status"));
    }
}
