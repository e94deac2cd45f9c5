package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The nodes for which a claim can get a new volume.
 *
 * @param allowed by its class, and by an earlier choice of a node
 * @param pools those with room for it; null if they aren't known
 */
record Provisioning(Predicate<NodeInfo> allowed, @Nullable List<Pool> pools) {

    /** The free storage that a CSIStorageCapacity reports for some nodes. */
    record Pool(LabelSelector topology, long freeBytes) {}

    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    static Provisioning of(PersistentVolumeClaim claim, Volumes volumes) {
        return volumes.classOf(claim)
                .filter(storageClass -> !storageClass.provisioner().equals(NO_PROVISIONER))
                .map(storageClass ->
                        new Provisioning(
                                allowed(claim, storageClass), pools(claim, storageClass, volumes)))
                .orElse(new Provisioning(_ -> false, List.of()));
    }

    private static Predicate<NodeInfo> allowed(
            PersistentVolumeClaim claim, StorageClass storageClass) {
        NodeSelector topologies = storageClass.allowedNodes().map(NodeSelector::of).orElse(null);
        boolean anywhere = !claim.annotated(VolumeRules.SELECTED_NODE);
        String selected = claim.annotation(VolumeRules.SELECTED_NODE);
        return node ->
                (anywhere || selected.equals(node.name()))
                        && (topologies == null || topologies.matches(node.name(), node.labels()));
    }

    /** Null if the class's driver doesn't publish its capacity. */
    private static @Nullable List<Pool> pools(
            PersistentVolumeClaim claim, StorageClass storageClass, Volumes volumes) {
        boolean published =
                volumes.find(Resource.CSI_DRIVERS, storageClass.provisioner())
                        .filter(driver -> driver.flag("spec", "storageCapacity"))
                        .isPresent();
        if (!published) {
            return null;
        }
        return volumes.all(Resource.CSI_STORAGE_CAPACITIES).stream()
                .filter(capacity -> capacity.text("storageClassName").equals(storageClass.name()))
                .filter(capacity -> largestVolume(capacity).compareTo(claim.requested()) >= 0)
                .map(capacity ->
                        new Pool(
                                LabelSelector.of(capacity.at("nodeTopology")),
                                Quantity.at(capacity.tree(), "capacity").longValue()))
                .toList();
    }

    /** Whether the node has enough free storage, as far as the class's CSI driver tells. */
    boolean spacious(NodeInfo node) {
        return pools == null || freeBytes(node).isPresent();
    }

    /** The size of the node's largest pool; empty if none is known. */
    OptionalLong freeBytes(NodeInfo node) {
        return pools == null
                ? OptionalLong.empty()
                : pools.stream()
                        .filter(pool -> pool.topology().matches(node.labels()))
                        .mapToLong(Pool::freeBytes)
                        .max();
    }

    private static Quantity largestVolume(KubeObject capacity) {
        return Quantity.at(
                capacity.tree(),
                capacity.present("maximumVolumeSize") ? "maximumVolumeSize" : "capacity");
    }
}
