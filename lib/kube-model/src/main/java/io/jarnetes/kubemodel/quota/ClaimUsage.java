package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** What PersistentVolumeClaims use of a quota, in all and for their storage class. */
final class ClaimUsage extends QuotaUsage {

    private static final String CLAIMS = "persistentvolumeclaims";
    private static final String STORAGE = "requests.storage";
    private static final String OF_CLASS = ".storageclass.storage.k8s.io/";

    ClaimUsage() {
        super(CLAIMS);
    }

    /** An update may enlarge the claim, and its status may report a larger size. */
    @Override
    public boolean chargedAt(String subresource, ObjectNode object, @Nullable ObjectNode old) {
        return true;
    }

    @Override
    boolean counts(String limit) {
        return limit.equals("count/" + CLAIMS)
                || limit.equals(CLAIMS)
                || limit.equals(STORAGE)
                || limit.endsWith(OF_CLASS + CLAIMS)
                || limit.endsWith(OF_CLASS + STORAGE);
    }

    @Override
    public Map<String, Quantity> of(ObjectNode claim) {
        Map<String, Quantity> used = super.of(claim);
        Quantity size = size(claim);
        if (size != null) {
            used.put(STORAGE, size);
        }
        String storageClass = new PersistentVolumeClaim(KubeObject.of(claim)).className();
        if (!storageClass.isEmpty()) {
            used.put(storageClass + OF_CLASS + CLAIMS, ONE);
            if (size != null) {
                used.put(storageClass + OF_CLASS + STORAGE, size);
            }
        }
        return used;
    }

    /** In whole bytes. Asking for less after an expansion doesn't give the space back. */
    private static @Nullable Quantity size(ObjectNode claim) {
        Map<String, Quantity> sizes =
                PodResources.quantities(claim, "spec", "resources", "requests");
        PodResources.raise(sizes, PodResources.quantities(claim, "status", "allocatedResources"));
        Quantity size = sizes.get("storage");
        return size == null || size.isWhole()
                ? size
                : Quantity.of(size.value().setScale(0, RoundingMode.UP), size.format());
    }

    /** While its class of attributes changes, a claim counts for the old and the new one. */
    @Override
    public boolean inScope(QuotaScope scope, ObjectNode claim) {
        List<String> classes =
                Stream.of(
                                Trees.text(claim, "spec", "volumeAttributesClassName"),
                                Trees.text(claim, "status", "currentVolumeAttributesClassName"),
                                Trees.text(
                                        claim,
                                        "status",
                                        "modifyVolumeStatus",
                                        "targetVolumeAttributesClassName"))
                        .filter(name -> !name.isEmpty())
                        .toList();
        return scope.name().equals("VolumeAttributesClass")
                && (classes.isEmpty()
                        ? scope.selects("")
                        : classes.stream().anyMatch(scope::selects));
    }
}
