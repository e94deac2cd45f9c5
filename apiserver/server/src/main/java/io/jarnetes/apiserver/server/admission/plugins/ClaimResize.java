package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.AdmissionPlugin;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import tools.jackson.databind.node.ObjectNode;

/** PersistentVolumeClaimResize: a claim grows only once bound, and if its class allows it. */
final class ClaimResize implements AdmissionPlugin {

    private final Listers listers;

    ClaimResize(Listers listers) {
        this.listers = listers;
    }

    @Override
    public String name() {
        return "PersistentVolumeClaimResize";
    }

    @Override
    public boolean handles(Operation operation) {
        return operation == Operation.UPDATE;
    }

    @Override
    public void validate(AdmissionAttributes attributes) {
        ObjectNode claim = attributes.object();
        ObjectNode old = attributes.oldObject();
        if (!attributes.isResource("", "persistentvolumeclaims") || claim == null || old == null) {
            return;
        }
        if (size(claim).compareTo(size(old)) <= 0) {
            return;
        }
        if (!Trees.text(old, "status", "phase").equals("Bound")) {
            throw Refusals.forbidden(
                    attributes, "Only bound persistent volume claims can be expanded");
        }
        String storageClass = storageClass(claim);
        boolean allowed =
                storageClass.equals(storageClass(old))
                        && listers.get("storage.k8s.io", "storageclasses", "", storageClass)
                                .map(found -> Trees.flag(found, "allowVolumeExpansion"))
                                .orElse(false);
        if (!allowed) {
            throw Refusals.forbidden(
                    attributes,
                    "only dynamically provisioned pvc can be resized and the storageclass that"
                            + " provisions the pvc must support resize");
        }
    }

    private static Quantity size(ObjectNode claim) {
        return PodResources.quantities(claim, "spec", "resources", "requests")
                .getOrDefault("storage", Quantity.ZERO);
    }

    private static String storageClass(ObjectNode claim) {
        return new PersistentVolumeClaim(KubeObject.of(claim)).className();
    }
}
