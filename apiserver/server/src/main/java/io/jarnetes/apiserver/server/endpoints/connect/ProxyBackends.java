package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds the server behind {@code .../proxy}. Users write Endpoints, and nodes write addresses, so
 * these checks keep them from having this server call its own machine or a link-local service.
 */
record ProxyBackends(Listers listers, NodeRoutes nodes, RandomGenerator random) {

    private record Endpoint(JsonNode target, String ip, int port) {}

    Backend find(RequestInfo info) {
        ProxyTarget target = ProxyTarget.of(info.resource(), info.name());
        JsonNode object = listers.existing(info.resource(), info.namespace(), target.name());
        try {
            return switch (info.resource()) {
                case "nodes" -> node(info, target);
                case "services" -> service(info, target, object);
                default ->
                        pod(
                                info,
                                target,
                                object,
                                Trees.text(object, "status", "podIP"),
                                target.portNumber(firstPort(object, target)));
            };
        } catch (IOException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private Backend node(RequestInfo info, ProxyTarget target) throws IOException {
        if (nodes.isSimulated(target.name())) {
            throw Backend.simulated(info, nodes.workers());
        }
        NodeRoutes.Kubelet kubelet = nodes.kubelet(target.name());
        int port = target.portNumber(kubelet.port());
        // The name is looked up once, so the addresses that were checked are the ones dialled.
        RemoteServer.Way way = RemoteServer.to(kubelet.host(), port).way();
        way.addresses().forEach(each -> allowed(each.getAddress()));
        SocketTls tls = port == kubelet.port() ? nodes.tls().forKubelets() : tls(target);
        return new Backend(kubelet.host(), port, way, tls, nodes.config().timeout());
    }

    private static int firstPort(JsonNode pod, ProxyTarget target) {
        return Trees.items(pod, "spec", "containers").stream()
                .flatMap(each -> Trees.items(each, "ports").stream())
                .map(each -> (int) Trees.number(each, 0, "containerPort"))
                .findFirst()
                .orElse(target.https() ? 443 : 80);
    }

    private Backend pod(RequestInfo info, ProxyTarget target, JsonNode pod, String ip, int port)
            throws IOException {
        InetAddress address = allowed(NodeRoutes.literal(ip));
        String node = Trees.text(pod, "spec", "nodeName");
        if (nodes.isSimulated(node)) {
            throw Backend.simulated(info, nodes.workers());
        }
        // A node that is gone may have been a simulated one.
        if (!node.isEmpty() && NodeRoutes.disowns(listers.existing("nodes", "", node), ip)) {
            throw ApiException.serviceUnavailable(NodeRoutes.disowned(node));
        }
        RemoteServer.Way way = nodes.toPod(node, new InetSocketAddress(address, port));
        return new Backend(ip, port, way, tls(target), nodes.config().timeout());
    }

    private Backend service(RequestInfo info, ProxyTarget target, JsonNode service)
            throws IOException {
        ApiException refusal = noEndpoints(target.name());
        for (Endpoint endpoint : endpoints(info.namespace(), service, target.portName(service))) {
            JsonNode pod = owner(info.namespace(), endpoint).orElse(null);
            try {
                if (pod != null) {
                    return pod(info, target, pod, endpoint.ip, endpoint.port);
                }
            } catch (ApiException e) {
                // Another Pod may be on a real node.
                refusal = e;
            }
        }
        throw refusal;
    }

    /** The ready endpoints of a port, in random order, but the Service's first IP family first. */
    private List<Endpoint> endpoints(String namespace, JsonNode service, String portName) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (ObjectNode slice : listers.list("discovery.k8s.io", "endpointslices", namespace)) {
            if (Trees.text(slice, "metadata", "labels", "kubernetes.io/service-name")
                    .equals(Trees.name(service))) {
                addReady(slice, portName, endpoints);
            }
        }
        Collections.shuffle(endpoints, random);
        boolean ipv6 = Trees.text(service.at("/spec/ipFamilies/0")).equals("IPv6");
        endpoints.sort(Comparator.comparing(each -> each.ip.contains(":") != ipv6));
        return endpoints;
    }

    private static void addReady(JsonNode slice, String portName, List<Endpoint> endpoints) {
        for (JsonNode port : slice.path("ports")) {
            if (!port.hasNonNull("port") || !Trees.text(port, "name").equals(portName)) {
                continue;
            }
            for (JsonNode each : slice.path("endpoints")) {
                if (each.path("conditions").path("ready").asBoolean(true)) {
                    String ip = Trees.text(each.path("addresses").path(0));
                    endpoints.add(
                            new Endpoint(each.path("targetRef"), ip, port.path("port").asInt()));
                }
            }
        }
    }

    /** The Pod that an endpoint names, if it is in this namespace and really has the address. */
    private Optional<ObjectNode> owner(String namespace, Endpoint endpoint) {
        if (!Trees.text(endpoint.target, "namespace").equals(namespace)) {
            return Optional.empty();
        }
        String ip = endpoint.ip;
        return listers.live("", "pods", namespace, Trees.text(endpoint.target, "name"))
                .filter(pod ->
                        Trees.items(pod, "status", "podIPs").stream()
                                .anyMatch(each -> Trees.text(each, "ip").equals(ip)));
    }

    private @Nullable SocketTls tls(ProxyTarget target) {
        return target.https() ? nodes.tls().forPods() : null;
    }

    /** Only what Go calls a global unicast address, which includes private ones. */
    private static InetAddress allowed(@Nullable InetAddress address) {
        if (address == null
                || address.isAnyLocalAddress()
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isMulticastAddress()
                || address.getHostAddress().equals("255.255.255.255")) {
            throw ApiException.badRequest("address not allowed");
        }
        return address;
    }

    private static ApiException noEndpoints(String service) {
        return ApiException.serviceUnavailable(
                "no endpoints available for service " + GoQuote.of(service));
    }
}
