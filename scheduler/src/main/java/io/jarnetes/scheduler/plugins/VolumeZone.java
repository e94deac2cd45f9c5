package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Places pods in the zones and regions that the labels of their volumes name. */
final class VolumeZone implements FilterPlugin {

    private static final String PREFIX = "topology.kubernetes.io/";
    private static final String BETA_PREFIX = "failure-domain.beta.kubernetes.io/";
    private static final List<String> LABELS =
            List.of(
                    PREFIX + "zone",
                    PREFIX + "region",
                    BETA_PREFIX + "zone",
                    BETA_PREFIX + "region");
    private static final Verdict CONFLICT =
            Verdict.unresolvable("node(s) had no available volume zone");

    /** A label of a volume. Its value may name several zones, separated by two underscores. */
    private record Topology(String label, List<String> values) {

        boolean contains(NodeInfo node) {
            String value = node.labels().get(label);
            return values.contains(
                    value != null
                            ? value
                            : node.labels().getOrDefault(label.replace(BETA_PREFIX, PREFIX), ""));
        }
    }

    @Override
    public String name() {
        return "VolumeZone";
    }

    @Override
    public @Nullable String refuse(PodInfo pod, Snapshot cluster) {
        for (String name : volumeNames(pod, cluster.volumes())) {
            if (cluster.volumes().volume(name).isEmpty()) {
                return "persistentvolume \"%s\" not found".formatted(name);
            }
        }
        return null;
    }

    /** As upstream does, this leaves out ephemeral volumes. */
    private static List<String> volumeNames(PodInfo pod, Volumes volumes) {
        return pod.mounts().isEmpty()
                ? List.of()
                : pod.mounts().stream()
                        .filter(mount -> !mount.ephemeral())
                        .flatMap(mount -> volumes.claim(mount.key()).stream())
                        .map(PersistentVolumeClaim::volumeName)
                        .filter(name -> !name.isEmpty())
                        .toList();
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        List<Topology> topologies = new ArrayList<>();
        for (String name : volumeNames(pod, cluster.volumes())) {
            cluster.volumes().volume(name).ifPresent(volume -> topologies.addAll(of(volume)));
        }
        if (topologies.isEmpty()) {
            return null;
        }
        // A node without any of these labels is taken to be in a cluster with a single zone.
        return node ->
                LABELS.stream().noneMatch(node.labels()::containsKey)
                                || topologies.stream().allMatch(topology -> topology.contains(node))
                        ? Verdict.FITS
                        : CONFLICT;
    }

    private static List<Topology> of(PersistentVolume volume) {
        return LABELS.stream()
                .map(label -> new Topology(label, List.of(volume.label(label).split("__", -1))))
                .filter(topology -> !topology.values().contains(""))
                .toList();
    }
}
