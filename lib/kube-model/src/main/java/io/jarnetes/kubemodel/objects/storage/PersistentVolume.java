package io.jarnetes.kubemodel.objects.storage;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.Quantity;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** A volume. */
public final class PersistentVolume extends Storage {

    public PersistentVolume(KubeObject object) {
        super(object);
    }

    public static List<PersistentVolume> all(List<? extends KubeObject> objects) {
        return objects.stream().map(PersistentVolume::new).toList();
    }

    /** Its size in bytes. */
    public Quantity size() {
        return Quantity.at(tree(), "spec", "capacity", "storage");
    }

    /** What it holds, by resource. */
    public JsonNode capacity() {
        return at("spec", "capacity");
    }

    /** Whether a claim has it, or it is reserved for one. */
    public boolean claimed() {
        return present("spec", "claimRef");
    }

    /** The UID of its claim; empty while it is free or only reserved. */
    public String claimUid() {
        return text("spec", "claimRef", "uid");
    }

    public String claimNamespace() {
        return text("spec", "claimRef", "namespace");
    }

    public String claimName() {
        return text("spec", "claimRef", "name");
    }

    /** The key of the claim that its claimRef names; empty for none. */
    public String claimKey() {
        return key(claimNamespace(), claimName());
    }

    /** Whether its claimRef names the claim; without a UID it is reserved, not bound. */
    public boolean isFor(PersistentVolumeClaim claim) {
        return claimName().equals(claim.name())
                && claimNamespace().equals(claim.namespace())
                && (claimUid().isEmpty() || claimUid().equals(claim.uid()));
    }

    /** Whether what the claim asks for fits in, apart from class and selector. */
    public boolean holds(PersistentVolumeClaim claim) {
        return size().compareTo(claim.requested()) >= 0
                && volumeMode().equals(claim.volumeMode())
                && volumeAttributesClassName().equals(claim.volumeAttributesClassName());
    }

    /** Whether it offers all access modes that the claim requests. */
    public boolean offersModes(PersistentVolumeClaim claim) {
        return accessModes().containsAll(claim.accessModes());
    }

    /** Whether it is available and unclaimed, and has the class and labels that the claim wants. */
    public boolean isFree(PersistentVolumeClaim claim) {
        return !claimed()
                && phase().equals("Available")
                && className().equals(claim.className())
                && claim.selects(this);
    }

    /** Whether a node can reach it. */
    public boolean reachable(String node, Map<String, String> labels) {
        JsonNode required = at("spec", "nodeAffinity", "required");
        return !required.isObject() || NodeSelector.of(required).matches(node, labels);
    }

    /** What happens to it when its claim is deleted. */
    public String reclaimPolicy() {
        return text("spec", "persistentVolumeReclaimPolicy");
    }

    public boolean hasDriver() {
        return present("spec", "csi");
    }

    /** Its CSI driver; empty for other kinds of volumes. */
    public String driver() {
        return text("spec", "csi", "driver");
    }

    /** What its CSI driver calls it. */
    public String volumeHandle() {
        return text("spec", "csi", "volumeHandle");
    }

    /** The directory on the host; empty for other kinds of volumes. */
    public String hostPath() {
        return text("spec", "hostPath", "path");
    }
}
