package io.jarnetes.scheduler.framework;

import io.jarnetes.kubemodel.HostPort;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.parts.Container;
import java.util.List;
import java.util.Map;

/**
 * A pod with the values that scheduling needs, read once.
 *
 * @param requests the resources that it requests
 * @param assumed the same, where containers without cpu or memory count as 100m and 200 MB
 * @param ports the host ports that it needs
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
        List<Toleration> tolerations,
        Map<String, String> labels,
        PodTerm.Affinity affinity,
        String controller,
        boolean leaving,
        int priority) {

    private static final long ASSUMED_MILLI_CPU = 100;
    private static final long ASSUMED_MEMORY_BYTES = 200L * 1024 * 1024;

    public static PodInfo of(KubeObject object) {
        Pod pod = new Pod(object);
        OwnerReference controller = pod.controller();
        Resources requests = Resources.requested(pod);
        return new PodInfo(
                pod,
                pod.uid(),
                requests,
                assumed(pod, requests),
                HostPort.allOf(pod.spec()),
                pod.tolerations(),
                pod.labels(),
                PodTerm.Affinity.of(pod),
                controller == null ? "" : controller.uid(),
                pod.deleting(),
                pod.priority());
    }

    private static Resources assumed(Pod pod, Resources requests) {
        Resources all = Resources.NONE;
        for (Container container : pod.containers()) {
            all = all.plus(assumed(container));
        }
        Resources init = Resources.NONE;
        for (Container container : pod.initContainers()) {
            init = init.max(assumed(container));
        }
        return all.max(init).max(requests);
    }

    private static Resources assumed(Container container) {
        Resources own = Resources.of(container.requests());
        if (own.get(Resources.CPU) == 0) {
            own = own.with(Resources.CPU, ASSUMED_MILLI_CPU);
        }
        return own.get(Resources.MEMORY) == 0
                ? own.with(Resources.MEMORY, ASSUMED_MEMORY_BYTES)
                : own;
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
