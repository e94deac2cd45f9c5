package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.HostPort;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.objects.Pod;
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
        boolean leaving,
        int priority) {

    /**
     * A claim that a pod mounts.
     *
     * @param key {@code namespace/name}
     */
    public record Mount(String claim, String key, boolean ephemeral) {}

    public static PodInfo of(KubeObject object) {
        Pod pod = new Pod(object);
        PodRequests requests = new PodRequests(pod);
        return new PodInfo(
                pod,
                pod.uid(),
                requests.actual(),
                requests.assumed(),
                List.copyOf(HostPort.allOf(pod.spec())),
                mounts(pod),
                List.copyOf(pod.tolerations()),
                Map.copyOf(pod.labels()),
                PodTerm.Affinity.of(pod),
                pod.deleting(),
                pod.priority());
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
