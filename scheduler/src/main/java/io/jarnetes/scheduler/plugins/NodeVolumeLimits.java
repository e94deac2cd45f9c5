package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Gives a node no more volumes of a CSI driver than its CSINode allows, and none if the driver is
 * missing there and asks for that.
 */
final class NodeVolumeLimits implements FilterPlugin {

    private static final Verdict TOO_MANY =
            Verdict.unschedulable("node(s) exceed max volume count");

    /**
     * A volume of a driver.
     *
     * @param handle the driver's name for it, or its claim's key while it doesn't exist yet
     */
    private record Attachable(String driver, String handle) {}

    @Override
    public String name() {
        return "NodeVolumeLimits";
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        Volumes volumes = cluster.volumes();
        if (pod.mounts().isEmpty()) {
            return null;
        }
        Set<Attachable> wanted = of(pod, volumes);
        List<String> required =
                wanted.stream()
                        .map(Attachable::driver)
                        .filter(driver -> isRequired(driver, volumes))
                        .sorted()
                        .toList();
        if (wanted.isEmpty() || (required.isEmpty() && volumes.all(Resource.CSI_NODES).isEmpty())) {
            return null;
        }
        Map<String, Set<Attachable>> attached = attached(volumes);
        return node -> {
            Map<String, Long> limits = limits(node, volumes);
            for (String driver : required) {
                if (!limits.containsKey(driver)) {
                    return Verdict.unschedulable(
                            driver + " CSI driver is not installed on the node");
                }
            }
            return limits.isEmpty()
                            || fits(
                                    wanted,
                                    node,
                                    attached.getOrDefault(node.name(), Set.of()),
                                    limits,
                                    volumes)
                    ? Verdict.FITS
                    : TOO_MANY;
        };
    }

    private static boolean isRequired(String driver, Volumes volumes) {
        return volumes.find(Resource.CSI_DRIVERS, driver)
                .filter(found -> found.flag("spec", "preventPodSchedulingIfMissing"))
                .isPresent();
    }

    private static boolean fits(
            Set<Attachable> wanted,
            NodeInfo node,
            Set<Attachable> attached,
            Map<String, Long> limits,
            Volumes volumes) {
        Set<Attachable> used = new HashSet<>();
        node.pods().forEach(other -> used.addAll(of(other, volumes)));
        Set<Attachable> all = new HashSet<>(used);
        all.addAll(attached);
        all.addAll(wanted);
        return wanted.stream()
                .filter(volume -> !used.contains(volume))
                .map(Attachable::driver)
                .allMatch(driver ->
                        all.stream().filter(volume -> volume.driver().equals(driver)).count()
                                <= limits.getOrDefault(driver, Long.MAX_VALUE));
    }

    /** The drivers that are installed on the node, each with its limit. */
    private static Map<String, Long> limits(NodeInfo node, Volumes volumes) {
        Map<String, Long> limits = new HashMap<>();
        JsonNode csiNode =
                volumes.find(Resource.CSI_NODES, node.name()).map(KubeObject::tree).orElse(null);
        for (JsonNode driver : Trees.at(csiNode, "spec", "drivers")) {
            limits.put(
                    Trees.text(driver, "name"),
                    Trees.number(driver, Long.MAX_VALUE, "allocatable", "count"));
        }
        return limits;
    }

    private static Set<Attachable> of(PodInfo pod, Volumes volumes) {
        Set<Attachable> all = new HashSet<>();
        for (PersistentVolumeClaim claim : volumes.claims(pod)) {
            PersistentVolume volume = volumes.volume(claim.volumeName()).orElse(null);
            if (volume == null) {
                volumes.classOf(claim)
                        .ifPresent(
                                found -> all.add(new Attachable(found.provisioner(), claim.key())));
            } else if (volume.hasDriver()) {
                all.add(new Attachable(volume.driver(), volume.volumeHandle()));
            }
        }
        return all;
    }

    /** The volumes that VolumeAttachments name, by node. Their pods may be gone already. */
    private static Map<String, Set<Attachable>> attached(Volumes volumes) {
        Map<String, Set<Attachable>> attached = new HashMap<>();
        for (KubeObject attachment : volumes.all(Resource.VOLUME_ATTACHMENTS)) {
            PersistentVolume volume =
                    volumes.volume(attachment.text("spec", "source", "persistentVolumeName"))
                            .orElse(null);
            if (volume != null && volume.hasDriver()) {
                attached.computeIfAbsent(attachment.text("spec", "nodeName"), _ -> new HashSet<>())
                        .add(
                                new Attachable(
                                        attachment.text("spec", "attacher"),
                                        volume.volumeHandle()));
            }
        }
        return attached;
    }
}
