package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.HostPort;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.PodVolume;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A pod with the values that scheduling needs, read once.
 *
 * @param requests the resources that it requests
 * @param assumed the same, where containers without cpu or memory count as 100m and 200 MB
 * @param ports the host ports that it needs
 * @param mounts the claims that it mounts
 * @param affinity its affinity and anti-affinity to other pods
 * @param controller the UID of its controller; empty for none
 * @param leaving whether it is being deleted
 * @param priority spec.priority
 */
public record PodInfo(
        Pod pod,
        String uid,
        Resources requests,
        Resources assumed,
        List<HostPort> ports,
        List<Mount> mounts,
        List<Toleration> tolerations,
        Map<String, String> labels,
        PodTerm.Affinity affinity,
        String controller,
        boolean leaving,
        int priority) {

    private static final Resources ASSUMED =
            new Resources(Map.of(Resources.CPU, 100L, Resources.MEMORY, 200L * 1024 * 1024));

    /**
     * A claim that a pod mounts.
     *
     * @param key {@code namespace/name}
     */
    public record Mount(String claim, String key, boolean ephemeral) {}

    public static PodInfo of(KubeObject object) {
        Pod pod = new Pod(object);
        OwnerReference controller = pod.controller();
        Resources requests = Resources.requested(pod, Resources.NONE);
        return new PodInfo(
                pod,
                pod.uid(),
                requests,
                assumed(pod, requests),
                HostPort.allOf(pod.spec()),
                mounts(pod),
                pod.tolerations(),
                pod.labels(),
                PodTerm.Affinity.of(pod),
                controller == null ? "" : controller.uid(),
                pod.deleting(),
                pod.priority());
    }

    /** A pod with requests of its own gets defaults only for what it doesn't request at all. */
    private static Resources assumed(Pod pod, Resources requests) {
        if (needNoDefaults(pod.containers()) && needNoDefaults(pod.initContainers())) {
            return requests;
        }
        Resources assumed = Resources.requested(pod, ASSUMED);
        return pod.requests().isEmpty() ? assumed : requests.or(assumed);
    }

    private static boolean needNoDefaults(List<Container> containers) {
        for (Container container : containers) {
            if (!container.requests().has(Resources.CPU)
                    || !container.requests().has(Resources.MEMORY)) {
                return false;
            }
        }
        return true;
    }

    private static List<Mount> mounts(Pod pod) {
        List<Mount> mounts = new ArrayList<>();
        for (PodVolume volume : pod.volumes()) {
            String claim = volume.claimName(pod);
            if (!claim.isEmpty()) {
                mounts.add(
                        new Mount(
                                claim, KubeObject.key(pod.namespace(), claim), volume.ephemeral()));
            }
        }
        return List.copyOf(mounts);
    }

    public String key() {
        return pod.key();
    }

    public String namespace() {
        return pod.namespace();
    }

    /** The node that the pod is bound to; empty if there is none. */
    public String nodeName() {
        return pod.nodeName();
    }

    /** status.nominatedNodeName, the node reserved for the pod; empty for none. */
    public String nominatedNode() {
        return pod.nominatedNodeName();
    }
}
