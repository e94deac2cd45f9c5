package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.PodVolume;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Keeps pods apart that can't share a volume: a claim with ReadWriteOncePod, or a network disk. */
final class VolumeRestrictions implements FilterPlugin {

    private static final Verdict DISK_IN_USE =
            Verdict.unschedulable("node(s) had no available disk");
    private static final Verdict CLAIM_IN_USE =
            Verdict.unschedulable(
                    "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod");

    /**
     * The kinds of disks that only one pod on a node may write to, and the fields that name one.
     */
    private static final Map<String, List<String>> DISKS =
            Map.of(
                    "gcePersistentDisk", List.of("pdName"),
                    "awsElasticBlockStore", List.of("volumeID"),
                    "iscsi", List.of("iqn"),
                    "rbd", List.of("pool", "image"));

    /**
     * A disk that a pod names in its own spec.
     *
     * @param monitors of an RBD image, which identify its cluster
     */
    private record Disk(String kind, List<String> name, List<String> monitors, boolean shared) {

        boolean conflicts(Disk other) {
            return kind.equals(other.kind)
                    && name.equals(other.name)
                    && (monitors.isEmpty() || !Collections.disjoint(monitors, other.monitors))
                    && !(shared && other.shared);
        }
    }

    @Override
    public String name() {
        return "VolumeRestrictions";
    }

    @Override
    public boolean dependsOn(PodInfo pod, List<PodInfo> others, Snapshot cluster) {
        return !pod.mounts().isEmpty()
                && others.stream().anyMatch(other -> !other.mounts().isEmpty());
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        List<Disk> disks = disks(pod);
        boolean taken = !pod.mounts().isEmpty() && claimInUse(pod, cluster);
        if (disks.isEmpty() && !taken) {
            return null;
        }
        return node -> {
            for (PodInfo other : node.pods()) {
                if (disks(other).stream()
                        .anyMatch(used -> disks.stream().anyMatch(used::conflicts))) {
                    return DISK_IN_USE;
                }
            }
            return taken ? CLAIM_IN_USE : Verdict.FITS;
        };
    }

    private static List<Disk> disks(PodInfo pod) {
        List<Disk> disks = new ArrayList<>();
        for (PodVolume volume : pod.pod().volumes()) {
            for (String kind : volume.tree().propertyNames()) {
                List<String> fields = DISKS.get(kind);
                if (fields != null) {
                    JsonNode source = volume.tree().path(kind);
                    // Not even readers can share an EBS volume.
                    boolean shared =
                            Trees.flag(source, "readOnly") && !kind.equals("awsElasticBlockStore");
                    List<String> name =
                            fields.stream().map(field -> Trees.text(source, field)).toList();
                    disks.add(new Disk(kind, name, Trees.texts(source, "monitors"), shared));
                }
            }
        }
        return disks;
    }

    private static boolean claimInUse(PodInfo pod, Snapshot cluster) {
        Set<String> exclusive =
                cluster.volumes().claims(pod).stream()
                        .filter(claim -> claim.accessModes().contains("ReadWriteOncePod"))
                        .map(KubeObject::key)
                        .collect(Collectors.toSet());
        return !exclusive.isEmpty()
                && cluster.nodes().stream()
                        .flatMap(node -> node.pods().stream())
                        .flatMap(other -> other.mounts().stream())
                        .anyMatch(mount -> exclusive.contains(mount.key()));
    }
}
