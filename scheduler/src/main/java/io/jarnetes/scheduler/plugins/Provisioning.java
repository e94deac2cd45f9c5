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
import java.util.function.Predicate;

/**
 * The nodes for which a claim can get a new volume.
 *
 * @param allowed by its class, and by an earlier choice of a node
 * @param spacious with enough free storage, as far as the class's CSI driver tells
 */
record Provisioning(Predicate<NodeInfo> allowed, Predicate<NodeInfo> spacious) {

    private static final String NO_PROVISIONER = "kubernetes.io/no-provisioner";

    static Provisioning of(PersistentVolumeClaim claim, Volumes volumes) {
        return volumes.classOf(claim)
                .filter(storageClass -> !storageClass.provisioner().equals(NO_PROVISIONER))
                .map(storageClass ->
                        new Provisioning(
                                allowed(claim, storageClass),
                                spacious(claim, storageClass, volumes)))
                .orElse(new Provisioning(_ -> false, _ -> false));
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

    private static Predicate<NodeInfo> spacious(
            PersistentVolumeClaim claim, StorageClass storageClass, Volumes volumes) {
        boolean published =
                volumes.find(Resource.CSI_DRIVERS, storageClass.provisioner())
                        .filter(driver -> driver.flag("spec", "storageCapacity"))
                        .isPresent();
        if (!published) {
            return _ -> true;
        }
        List<LabelSelector> topologies =
                volumes.all(Resource.CSI_STORAGE_CAPACITIES).stream()
                        .filter(capacity ->
                                capacity.text("storageClassName").equals(storageClass.name()))
                        .filter(capacity ->
                                largestVolume(capacity).compareTo(claim.requested()) >= 0)
                        .map(capacity -> LabelSelector.of(capacity.at("nodeTopology")))
                        .toList();
        return node -> topologies.stream().anyMatch(topology -> topology.matches(node.labels()));
    }

    private static Quantity largestVolume(KubeObject capacity) {
        return Quantity.at(
                capacity.tree(),
                capacity.present("maximumVolumeSize") ? "maximumVolumeSize" : "capacity");
    }
}
