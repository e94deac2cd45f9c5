package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.Service;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerPort;
import io.jarnetes.kubemodel.parts.ServicePort;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The pods that a Service selects, with the ports that they serve. */
final class Backends {

    static final String TRIGGER_TIME = "endpoints.kubernetes.io/last-change-trigger-time";
    private static final String HEADLESS = "service.kubernetes.io/headless";

    /**
     * A port of a Service on one pod.
     *
     * @param name empty for the only port of a Service
     */
    record Port(String name, int port, String protocol, String appProtocol) {

        /** Reads the ports of an Endpoints subset or of an EndpointSlice. */
        static Set<Port> all(JsonNode ports) {
            return Set.copyOf(
                    Trees.all(
                            ports,
                            each ->
                                    new Port(
                                            Trees.text(each, "name"),
                                            Trees.integer(each, 0, "port"),
                                            Trees.text(each, "protocol"),
                                            Trees.text(each, "appProtocol"))));
        }

        ObjectNode tree() {
            ObjectNode tree = Trees.object();
            Trees.putUnlessEmpty(tree, "name", name);
            tree.put("port", port).put("protocol", protocol);
            Trees.putUnlessEmpty(tree, "appProtocol", appProtocol);
            return tree;
        }
    }

    /** A pod that backs a Service. */
    record Backend(Pod pod, List<Port> ports) {

        String node() {
            return pod.nodeName();
        }

        /** Empty if the pod has no address of this family. */
        String address(String family) {
            List<String> all = pod.podIps().isEmpty() ? List.of(pod.podIp()) : pod.podIps();
            return all.stream().filter(ip -> family(ip).equals(family)).findFirst().orElse("");
        }

        /** The one address that Endpoints list for the pod; empty if there is none. */
        String primaryAddress(Service service) {
            return service.headless() && service.ipFamilies().isEmpty()
                    ? pod.podIp()
                    : address(families(service).getFirst());
        }

        /** Adds the fields that an address in Endpoints and an endpoint in a slice share. */
        void identify(Service service, ObjectNode endpoint) {
            if (pod.subdomain().equals(service.name())) {
                Trees.putUnlessEmpty(endpoint, "hostname", pod.hostname());
            }
            Trees.putUnlessEmpty(endpoint, "nodeName", node());
            endpoint.set(
                    "targetRef",
                    Json.of(
                            "kind", "Pod",
                            "namespace", pod.namespace(),
                            "name", pod.name(),
                            "uid", pod.uid()));
        }
    }

    private Backends() {}

    /**
     * The pods of a Service, ordered by name.
     *
     * @param terminating whether to include terminating pods
     */
    static List<Backend> of(Service service, List<Pod> pods, boolean terminating) {
        LabelSelector selector = service.selector();
        List<Backend> backends = new ArrayList<>();
        for (Pod pod : pods) {
            if (!selector.matches(pod)
                    || pod.finished()
                    || pod.podIp().isEmpty()
                    || pod.deleting() && !terminating) {
                continue;
            }
            backends.add(new Backend(pod, ports(service, pod)));
        }
        backends.sort(Comparator.comparing(backend -> backend.pod().name()));
        return backends;
    }

    /** Looks up a named target port in the pod's containers; a pod without it lacks the port. */
    private static List<Port> ports(Service service, Pod pod) {
        List<Port> ports = new ArrayList<>();
        for (ServicePort port : service.ports()) {
            Integer number = target(port, pod);
            if (number != null) {
                ports.add(new Port(port.name(), number, port.protocol(), port.appProtocol()));
            }
        }
        return ports;
    }

    private static @Nullable Integer target(ServicePort port, Pod pod) {
        JsonNode target = port.targetPort();
        if (!target.isString()) {
            return target.isNumber() ? target.asInt(0) : port.port();
        }
        List<Container> sidecars =
                pod.initContainers().stream().filter(Container::sidecar).toList();
        for (List<Container> containers : List.of(pod.containers(), sidecars)) {
            for (Container container : containers) {
                for (ContainerPort one : container.ports()) {
                    if (one.name().equals(target.stringValue())
                            && one.protocol().equals(port.protocol())) {
                        return one.containerPort();
                    }
                }
            }
        }
        return null;
    }

    /** The time of the latest change that the endpoints reflect. */
    static Instant trigger(Service service, List<Backend> backends) {
        Instant last = service.creationTimestamp();
        for (Backend backend : backends) {
            Instant changed = backend.pod().readyChanged().orElse(last);
            last = changed.isAfter(last) ? changed : last;
        }
        return last;
    }

    /**
     * The Service's address families, the primary one first. A Service that was stored before
     * Kubernetes 1.20 names none.
     */
    static List<String> families(Service service) {
        List<String> families = service.ipFamilies();
        if (!families.isEmpty()) {
            return families;
        }
        return service.headless() ? List.of("IPv4", "IPv6") : List.of(family(service.clusterIp()));
    }

    private static String family(String address) {
        return address.contains(":") ? "IPv6" : "IPv4";
    }

    /** The Service's labels, for its Endpoints and slices. kube-proxy skips the headless ones. */
    static ObjectNode labels(Service service) {
        ObjectNode labels = Trees.object();
        service.labels().forEach(labels::put);
        labels.remove(HEADLESS);
        return service.headless() ? labels.put(HEADLESS, "") : labels;
    }
}
