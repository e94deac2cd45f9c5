package io.jarnetes.scheduler.plugins;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.VolumeRules;
import io.jarnetes.kubemodel.objects.storage.PersistentVolume;
import io.jarnetes.kubemodel.objects.storage.PersistentVolumeClaim;
import io.jarnetes.kubemodel.objects.storage.StorageClass;
import io.jarnetes.scheduler.framework.FilterPlugin;
import io.jarnetes.scheduler.framework.NodeInfo;
import io.jarnetes.scheduler.framework.PodInfo;
import io.jarnetes.scheduler.framework.Snapshot;
import io.jarnetes.scheduler.framework.Verdict;
import io.jarnetes.scheduler.framework.Volumes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Places pods on nodes that can reach their volumes. Claims that wait for their first consumer are
 * bound after the node is chosen ({@link #unbound}).
 */
public final class VolumeBinding implements FilterPlugin {

    private static final String NODE_CONFLICT =
            "node(s) didn't match PersistentVolume's node affinity";
    private static final String NO_VOLUME =
            "node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)";
    private static final String NOTHING_TO_BIND =
            "node(s) didn't find available persistent volumes to bind";
    private static final String NO_SPACE = "node(s) did not have enough free storage";

    /**
     * How a claim is to be bound once the pod's node is known.
     *
     * @param volume an existing volume; null if one must be provisioned
     */
    public record Choice(PersistentVolumeClaim claim, @Nullable PersistentVolume volume) {}

    /**
     * A claim that still needs binding.
     *
     * @param volumes existing volumes that suit it, the best first
     * @param provisioning where it can get a new volume if none of these can be used
     */
    record Open(
            PersistentVolumeClaim claim,
            List<PersistentVolume> volumes,
            Provisioning provisioning) {}

    @Override
    public String name() {
        return "VolumeBinding";
    }

    @Override
    public @Nullable String refuse(PodInfo pod, Snapshot cluster) {
        Volumes volumes = cluster.volumes();
        for (PodInfo.Mount mount : pod.mounts()) {
            String refusal = refusal(mount, pod, volumes);
            if (refusal != null) {
                return refusal;
            }
        }
        for (PersistentVolumeClaim claim : volumes.claims(pod)) {
            if (!VolumeRules.completed(claim) && !late(claim, volumes)) {
                return "pod has unbound immediate PersistentVolumeClaims";
            }
        }
        return null;
    }

    /** A claim that names its volume is bound at once, whatever its class says. */
    private static boolean late(PersistentVolumeClaim claim, Volumes volumes) {
        return claim.volumeName().isEmpty()
                && volumes.classOf(claim).filter(StorageClass::waitsForConsumer).isPresent();
    }

    private static @Nullable String refusal(PodInfo.Mount mount, PodInfo pod, Volumes volumes) {
        PersistentVolumeClaim claim = volumes.claim(mount.key()).orElse(null);
        if (claim == null) {
            return mount.ephemeral()
                    ? "waiting for ephemeral volume controller to create the"
                            + " persistentvolumeclaim \"%s\"".formatted(mount.claim())
                    : "persistentvolumeclaim \"%s\" not found".formatted(mount.claim());
        }
        if (claim.phase().equals("Lost")) {
            return "persistentvolumeclaim \"%s\" bound to non-existent persistentvolume \"%s\""
                    .formatted(mount.claim(), claim.volumeName());
        }
        if (claim.deleting()) {
            return "persistentvolumeclaim \"%s\" is being deleted".formatted(mount.claim());
        }
        if (mount.ephemeral() && !claim.controlledBy(pod.uid())) {
            return "PVC %s was not created for pod %s (pod is not owner)"
                    .formatted(claim.key(), pod.key());
        }
        return null;
    }

    @Override
    public @Nullable NodeFilter prepare(PodInfo pod, Snapshot cluster) {
        Volumes volumes = cluster.volumes();
        List<PersistentVolumeClaim> claims = volumes.claims(pod);
        if (claims.isEmpty()) {
            return null;
        }
        List<PersistentVolumeClaim> bound = claims.stream().filter(VolumeRules::completed).toList();
        List<Open> open = open(claims, volumes);
        return node -> {
            List<String> reasons = new ArrayList<>();
            for (String reason :
                    List.of(reach(bound, node, volumes), choose(open, node, new ArrayList<>()))) {
                if (!reason.isEmpty()) {
                    reasons.add(reason);
                }
            }
            return reasons.isEmpty() ? Verdict.FITS : new Verdict(reasons, false);
        };
    }

    /** Why the node can't reach the volumes of bound claims; empty if it can. */
    private static String reach(List<PersistentVolumeClaim> bound, NodeInfo node, Volumes volumes) {
        for (PersistentVolumeClaim claim : bound) {
            PersistentVolume volume = volumes.volume(claim.volumeName()).orElse(null);
            if (volume == null) {
                return NO_VOLUME;
            }
            if (!volume.reachable(node.name(), node.labels())) {
                return NODE_CONFLICT;
            }
        }
        return "";
    }

    /** The claims of a pod that still need binding, each with a different volume. */
    public static List<Choice> unbound(PodInfo pod, NodeInfo node, Snapshot cluster) {
        if (pod.mounts().isEmpty()) {
            return List.of();
        }
        List<Choice> choices = new ArrayList<>();
        Volumes volumes = cluster.volumes();
        return choose(open(volumes.claims(pod), volumes), node, choices).isEmpty()
                ? choices
                : List.of();
    }

    /**
     * The part of the choice that doesn't depend on the node. Claims that request the least choose
     * first.
     */
    static List<Open> open(List<PersistentVolumeClaim> claims, Volumes volumes) {
        return claims.stream()
                .filter(claim -> !VolumeRules.completed(claim))
                .sorted(Comparator.comparing(PersistentVolumeClaim::requested))
                .map(claim ->
                        new Open(claim, suitable(claim, volumes), Provisioning.of(claim, volumes)))
                .toList();
    }

    /**
     * The volumes that suit a claim, by size, so that little space is wasted. If one is reserved
     * for it, no other will do; nor will any while a new one is being provisioned.
     */
    private static List<PersistentVolume> suitable(PersistentVolumeClaim claim, Volumes volumes) {
        if (claim.annotated(VolumeRules.SELECTED_NODE)) {
            return List.of();
        }
        List<PersistentVolume> suitable =
                volumes.all(Resource.PERSISTENT_VOLUMES).stream()
                        .map(PersistentVolume::new)
                        .filter(volume -> volume.isFor(claim) || volume.isFree(claim))
                        .filter(volume ->
                                !volume.deleting()
                                        && volume.holds(claim)
                                        && volume.offersModes(claim))
                        .sorted(
                                Comparator.comparing(PersistentVolume::size)
                                        .thenComparing(PersistentVolume::name))
                        .toList();
        return suitable.stream()
                .filter(volume -> volume.isFor(claim))
                .findFirst()
                .map(List::of)
                .orElse(suitable);
    }

    /**
     * Adds a choice for each claim.
     *
     * @return why one of them gets no volume on this node; empty if all do
     */
    static String choose(List<Open> open, NodeInfo node, List<Choice> choices) {
        Set<String> taken = new HashSet<>();
        for (Open one : open) {
            PersistentVolume volume =
                    one.volumes().stream()
                            .filter(other -> !taken.contains(other.name()))
                            .filter(other -> other.reachable(node.name(), node.labels()))
                            .findFirst()
                            .orElse(null);
            if (volume != null) {
                taken.add(volume.name());
            } else if (!one.provisioning().allowed().test(node)) {
                return NOTHING_TO_BIND;
            } else if (!one.provisioning().spacious(node)) {
                return NO_SPACE;
            }
            choices.add(new Choice(one.claim(), volume));
        }
        return "";
    }
}
