package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.HostPort;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.parts.NodeImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A node with its pods and their sums. Immutable: changes return a new one.
 *
 * @param cordoned whether spec.unschedulable is set
 * @param withAffinity its pods that have affinity terms about other pods
 * @param requested the sum of its pods' requests
 * @param assumed the same sum of {@link PodInfo#assumed}
 * @param images sizes in bytes by image name
 */
public record NodeInfo(
        Node node,
        Map<String, String> labels,
        Resources allocatable,
        boolean cordoned,
        List<Taint> taints,
        Map<String, Long> images,
        PodList pods,
        PodList withAffinity,
        Resources requested,
        Resources assumed) {

    public static NodeInfo of(KubeObject object, List<PodInfo> pods) {
        Node node = new Node(object);
        List<PodInfo> choosy = new ArrayList<>();
        Resources requested = Resources.NONE;
        Resources assumed = Resources.NONE;
        for (PodInfo pod : pods) {
            if (!pod.affinity().isEmpty()) {
                choosy.add(pod);
            }
            requested = requested.plus(pod.requests());
            assumed = assumed.plus(pod.assumed());
        }
        return new NodeInfo(
                node,
                node.labels(),
                Resources.of(node.allocatable()),
                node.unschedulable(),
                node.taints(),
                images(node),
                PodList.copyOf(pods),
                PodList.copyOf(choosy),
                requested,
                assumed);
    }

    private static Map<String, Long> images(Node node) {
        Map<String, Long> images = new HashMap<>();
        for (NodeImage image : node.images()) {
            image.names().forEach(name -> images.put(name, image.sizeBytes()));
        }
        return Map.copyOf(images);
    }

    /** The present state of the node, with the same pods. */
    public NodeInfo withNode(KubeObject now) {
        return of(now, pods);
    }

    public NodeInfo with(PodInfo pod) {
        return new NodeInfo(
                node,
                labels,
                allocatable,
                cordoned,
                taints,
                images,
                pods.plus(pod),
                pod.affinity().isEmpty() ? withAffinity : withAffinity.plus(pod),
                requested.plus(pod.requests()),
                assumed.plus(pod.assumed()));
    }

    /**
     * @param pod one of {@link #pods}
     */
    public NodeInfo without(PodInfo pod) {
        return new NodeInfo(
                node,
                labels,
                allocatable,
                cordoned,
                taints,
                images,
                pods.minus(pod),
                pod.affinity().isEmpty() ? withAffinity : withAffinity.minus(pod),
                requested.minus(pod.requests()),
                assumed.minus(pod.assumed()));
    }

    public String name() {
        return node.name();
    }

    /** Whether all of these host ports are free. */
    public boolean portsFree(List<HostPort> wanted) {
        for (PodInfo pod : pods) {
            for (HostPort taken : pod.ports()) {
                for (HostPort port : wanted) {
                    if (port.conflicts(taken)) {
                        return false;
                    }
                }
            }
        }
        return true;
    }
}
