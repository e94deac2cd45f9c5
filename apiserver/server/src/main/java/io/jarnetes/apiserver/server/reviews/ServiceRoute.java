package io.jarnetes.apiserver.server.reviews;

import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.RequiredObject;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Finds an endpoint of a Service. Cluster IPs need kube-proxy, which a machine with simulated nodes
 * doesn't have, so one of the ready endpoints is called.
 *
 * @param port the port of the Service, not of its endpoints
 * @param random chooses among the endpoints; must be safe for all threads
 */
record ServiceRoute(
        Listers listers,
        NodeRoutes nodes,
        String namespace,
        String name,
        int port,
        RandomGenerator random)
        implements RemoteServer.Route {

    private record Endpoint(String address, int port, String node) {}

    @Override
    public List<InetSocketAddress> find() throws IOException {
        return way().addresses();
    }

    @Override
    public RemoteServer.Way way() throws IOException {
        ObjectNode service =
                listers.find("", "services", namespace, name)
                        .orElseThrow(() ->
                                new IOException("service " + GoQuote.of(name) + " not found"));
        if (isExternal(service)) {
            return nodes.toHost(Trees.text(service, "spec", "externalName"), port).way();
        }
        List<Endpoint> real = candidates(service);
        Endpoint chosen = real.get(random.nextInt(real.size()));
        return nodes.toPod(
                chosen.node,
                new InetSocketAddress(InetAddress.ofLiteral(chosen.address), chosen.port));
    }

    /** Whether a call would fail because only simulated pods can be behind the Service. */
    boolean isSimulated() {
        ObjectNode service = listers.get("", "services", namespace, name).orElse(null);
        try {
            if (service != null && !isExternal(service)) {
                candidates(service);
            }
            return false;
        } catch (IOException e) {
            return e instanceof SimulatedServerException;
        }
    }

    private static boolean isExternal(ObjectNode service) {
        return Trees.text(service, "spec", "type").equals("ExternalName");
    }

    /** The endpoints that may be called; never empty. */
    private List<Endpoint> candidates(ObjectNode service) throws IOException {
        String portName = portName(service);
        List<Endpoint> ready = new ArrayList<>();
        for (ObjectNode slice : listers.list("discovery.k8s.io", "endpointslices", namespace)) {
            if (Trees.text(slice, "metadata", "labels", "kubernetes.io/service-name")
                    .equals(name)) {
                endpoints(slice, portName, ready);
            }
        }
        if (ready.isEmpty()) {
            throw noEndpoints(service);
        }
        return callable(ready);
    }

    /** Upstream's error. It also says if waiting is useless, because the pods run no server. */
    private IOException noEndpoints(ObjectNode service) {
        String text = "no endpoints available for service " + GoQuote.of(name);
        JsonNode labels = Trees.at(service, "spec", "selector");
        if (labels.isEmpty() || !nodes.config().simulatesWorkloads()) {
            return new IOException(text);
        }
        LabelSelector selector = LabelSelector.ofLabels(labels);
        List<Pod> pods =
                listers.list("", "pods", namespace).stream()
                        .map(tree -> new Pod(KubeObject.of(tree)))
                        .filter(pod -> pod.active() && selector.matches(pod))
                        .toList();
        if (pods.stream().anyMatch(pod -> pod.bound() && !nodes.isSimulated(pod.nodeName()))) {
            return new IOException(text);
        }
        String waits = pods.stream().findFirst().flatMap(this::waitsFor).orElse("");
        return new SimulatedServerException(
                text + ": " + waits + "pods are simulated here and run no server", false);
    }

    private Optional<String> waitsFor(Pod pod) {
        return RequiredObject.of(pod).stream()
                .filter(each -> listers.get("", each.resource(), namespace, each.name()).isEmpty())
                .findFirst()
                .map(each ->
                        "its pod waits for the %s %s, but "
                                .formatted(each.kind(), GoQuote.of(each.name())));
    }

    private List<Endpoint> callable(List<Endpoint> ready) throws IOException {
        List<Endpoint> real = ready.stream().filter(each -> !nodes.isSimulated(each.node)).toList();
        if (real.isEmpty()) {
            throw new SimulatedServerException(
                    "the pods of service " + GoQuote.of(name) + " are simulated and run no server",
                    true);
        }
        List<Endpoint> callable = real.stream().filter(each -> !madeUp(each)).toList();
        if (callable.isEmpty()) {
            throw new IOException(
                    "no endpoints available for service "
                            + GoQuote.of(name)
                            + ": "
                            + NodeRoutes.disowned(real.getFirst().node));
        }
        return callable;
    }

    private boolean madeUp(Endpoint endpoint) {
        return NodeRoutes.disowns(
                listers.get("", "nodes", "", endpoint.node).orElse(null), endpoint.address);
    }

    private String portName(ObjectNode service) throws IOException {
        for (JsonNode each : Trees.items(service, "spec", "ports")) {
            if (Trees.number(each, 0, "port") == port) {
                return Trees.text(each, "name");
            }
        }
        throw new IOException("no service port " + port + " found for service " + GoQuote.of(name));
    }

    private static void endpoints(ObjectNode slice, String portName, List<Endpoint> ready) {
        for (JsonNode each : Trees.items(slice, "ports")) {
            int number = (int) Trees.number(each, 0, "port");
            if (number == 0 || !Trees.text(each, "name").equals(portName)) {
                continue;
            }
            for (JsonNode endpoint : Trees.items(slice, "endpoints")) {
                List<String> addresses = Trees.texts(endpoint, "addresses");
                if (endpoint.path("conditions").path("ready").asBoolean(true)
                        && !addresses.isEmpty()) {
                    ready.add(
                            new Endpoint(
                                    addresses.getFirst(),
                                    number,
                                    Trees.text(endpoint, "nodeName")));
                }
            }
        }
    }
}
