package io.jarnetes.apiserver.server.lab;

import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The part of {@link MissingAddons} for volumes that only a program in a Pod could provide. */
record MissingProvisioners(Listers listers) {

    private static final String SIMULATED = "jarnetes.io/simulated";
    private static final String BY_HAND = "kubernetes.io/no-provisioner";
    private static final String CURE =
            "use a StorageClass with the provisioner " + SIMULATED + ", or create the PV yourself";

    /**
     * Courses assume these classes. Any other missing class would be missing on their clusters too.
     */
    private static final Set<String> CLASSES_ELSEWHERE =
            Set.of(
                    "local-path",
                    "hostpath",
                    "microk8s-hostpath",
                    "csi-hostpath-sc",
                    "gp2",
                    "gp3",
                    "standard-rwo",
                    "managed-csi");

    static Optional<String> storageClass(JsonNode storageClass) {
        String provisioner = Trees.text(storageClass, "provisioner");
        return provisioner.equals(SIMULATED) || provisioner.equals(BY_HAND)
                ? Optional.empty()
                : Optional.of(
                        "PVCs of the StorageClass %s stay Pending, because its provisioner %s can't run on simulated nodes: %s"
                                .formatted(Trees.name(storageClass), provisioner, CURE));
    }

    /** Checks a PVC, or the template of one. */
    Optional<String> claim(ObjectNode object) {
        PersistentVolumeClaim claim = new PersistentVolumeClaim(KubeObject.of(object));
        String name = claim.className();
        if (name.isEmpty() || !claim.volumeName().isEmpty()) {
            return Optional.empty();
        }
        return listers.find("storage.k8s.io", "storageclasses", "", name)
                .map(MissingProvisioners::storageClass)
                .orElseGet(() -> missingClass(name))
                .filter(_ -> !hasVolume(name, claim.name()));
    }

    private static Optional<String> missingClass(String name) {
        return CLASSES_ELSEWHERE.contains(name)
                ? Optional.of(
                        "this cluster has no StorageClass %s, so its PVCs stay Pending: %s"
                                .formatted(name, CURE))
                : Optional.empty();
    }

    private boolean hasVolume(String className, String claim) {
        // One file often has a PV and then its PVC.
        listers.catchUp("", "persistentvolumes", "");
        return listers.list("", "persistentvolumes", "").stream()
                .filter(volume -> Trees.text(volume, "spec", "storageClassName").equals(className))
                .map(volume -> Trees.text(volume, "spec", "claimRef", "name"))
                .anyMatch(holder -> holder.isEmpty() || holder.equals(claim));
    }
}
