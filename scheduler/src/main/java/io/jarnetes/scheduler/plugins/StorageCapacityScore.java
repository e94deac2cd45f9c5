package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.ScorePlugin;
import io.jarnetes.scheduler.framework.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Scores by the share of a node's storage that a pod's unbound claims would take, as the mean over
 * their classes. The storage is the existing volumes that they would get there, or, if they get
 * none, the free capacity that CSI drivers report.
 */
record StorageCapacityScore(String name, Shape shape) implements ScorePlugin {

    private record Use(long requested, long capacity) {}

    @Override
    public long @Nullable [] score(PodInfo pod, List<NodeInfo> nodes, Snapshot cluster) {
        if (pod.mounts().isEmpty()) {
            return null;
        }
        List<VolumeBinding.Open> open =
                VolumeBinding.open(cluster.volumes().claims(pod), cluster.volumes());
        return nodes.stream().mapToLong(node -> one(open, node)).toArray();
    }

    private long one(List<VolumeBinding.Open> open, NodeInfo node) {
        List<VolumeBinding.Choice> choices = new ArrayList<>();
        if (!VolumeBinding.choose(open, node, choices).isEmpty()) {
            return 0;
        }
        Map<String, Use> existing = new HashMap<>();
        Map<String, Use> provisioned = new HashMap<>();
        for (int i = 0; i < open.size(); i++) {
            String storageClass = open.get(i).claim().className();
            long requested = open.get(i).claim().requested().longValue();
            PersistentVolume volume = choices.get(i).volume();
            if (volume != null) {
                existing.merge(
                        storageClass,
                        new Use(requested, volume.size().longValue()),
                        (a, b) ->
                                new Use(
                                        a.requested() + b.requested(),
                                        a.capacity() + b.capacity()));
            } else {
                // The new volumes of a class share one pool.
                open.get(i)
                        .provisioning()
                        .freeBytes(node)
                        .ifPresent(free ->
                                provisioned.merge(
                                        storageClass,
                                        new Use(requested, free),
                                        (a, b) -> new Use(a.requested() + b.requested(), free)));
            }
        }
        return Math.round(
                (existing.isEmpty() ? provisioned : existing)
                        .values().stream()
                                .mapToLong(use -> shape.score(use.requested(), use.capacity()))
                                .average()
                                .orElse(0));
    }
}
