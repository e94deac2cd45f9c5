package io.jarnetes.node;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Checks the data source of a claim for a simulated volume. Such volumes hold no data, so a clone
 * of one is complete at once. Nothing here can serve any other source.
 */
record DataSources(Informers informers) {

    private static JsonNode of(PersistentVolumeClaim claim) {
        return claim.at(
                "spec", claim.present("spec", "dataSourceRef") ? "dataSourceRef" : "dataSource");
    }

    /** The key of the claim that this one clones; empty if it isn't a clone. */
    static String original(PersistentVolumeClaim claim) {
        JsonNode source = of(claim);
        return Trees.text(source, "kind").equals("PersistentVolumeClaim")
                        && Trees.text(source, "apiGroup").isEmpty()
                ? claim.namespace() + "/" + Trees.text(source, "name")
                : "";
    }

    /** Why the claim can't be filled from its source; empty if it can, or has none. */
    Optional<String> refusal(PersistentVolumeClaim claim) {
        JsonNode source = of(claim);
        if (!source.isObject()) {
            return Optional.empty();
        }
        String why =
                original(claim).isEmpty()
                        ? "simulated volumes have neither snapshots nor populators; create the PVC without a data source, or create its PV yourself"
                        : cloneRefusal(claim);
        return why == null
                ? Optional.empty()
                : Optional.of(
                        "error getting handle for DataSource Type %s by Name %s: %s"
                                .formatted(
                                        Trees.text(source, "kind"),
                                        Trees.text(source, "name"),
                                        why));
    }

    /** The rules of CSI's external provisioner. */
    private @Nullable String cloneRefusal(PersistentVolumeClaim claim) {
        PersistentVolumeClaim original =
                informers
                        .of(Resource.PERSISTENT_VOLUME_CLAIMS)
                        .get(original(claim))
                        .map(PersistentVolumeClaim::new)
                        .orElse(null);
        if (original == null || original.deleting() || !original.bound()) {
            return "the source PVC %s; the clone waits until it is Bound"
                    .formatted(
                            original == null
                                    ? "doesn't exist"
                                    : original.deleting() ? "is being deleted" : "isn't Bound");
        }
        if (claim.requested().compareTo(original.requested()) < 0) {
            return "a clone must request at least the %s of its source"
                    .formatted(original.requested().text());
        }
        if (!claim.volumeMode().equals(original.volumeMode())) {
            return "a clone must have the volumeMode %s of its source"
                    .formatted(original.volumeMode());
        }
        boolean simulated =
                informers
                        .of(Resource.PERSISTENT_VOLUMES)
                        .get(original.volumeName())
                        .filter(volume ->
                                volume.annotation(VolumeRules.PROVISIONED_BY)
                                        .equals(VolumeProvisioner.NAME))
                        .isPresent();
        return simulated
                ? null
                : "only volumes of the provisioner %s can be cloned; create the PV yourself"
                        .formatted(VolumeProvisioner.NAME);
    }
}
