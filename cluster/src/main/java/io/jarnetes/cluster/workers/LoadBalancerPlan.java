package io.jarnetes.cluster.workers;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Decides which address each Service of the type LoadBalancer has, and which worker answers for it.
 *
 * <p>The addresses lie high in the workers' own /24, so every neighbour reaches them without a
 * route, and Docker, which counts from the bottom, doesn't hand them out.
 */
final class LoadBalancerPlan {

    /** A Node's annotation: the addresses that its worker takes, with commas. */
    static final String HELD = "jarnetes.io/load-balancer-addresses";

    private static final int FIRST = 200;
    private static final int LAST = 249;

    private final List<Node> workers;
    private final List<EndpointSlice> slices;
    private final List<String> pool;
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, List<String>> held = new TreeMap<>();

    /**
     * @param services those for which {@link #isOurs} holds
     */
    LoadBalancerPlan(List<KubeObject> services, List<Node> nodes, List<EndpointSlice> slices) {
        this.slices = slices;
        // Only our image takes the addresses.
        workers =
                nodes.stream()
                        .filter(node -> node.labels().containsKey("jarnetes.io/worker"))
                        .filter(node -> !network(node).isEmpty())
                        .sorted(Comparator.comparing(Node::name))
                        .toList();
        pool =
                workers.stream()
                        .min(Comparator.comparing(node -> !node.ready()))
                        .map(node -> pool(network(node)))
                        .orElse(List.of());
        List<String> free = new ArrayList<>(pool);
        nodes.forEach(node -> free.remove(internalAddress(node)));
        List<KubeObject> oldestFirst =
                services.stream()
                        .sorted(Comparator.comparing(KubeObject::creationTimestamp))
                        .toList();
        // Keep existing addresses, then grant requested ones, then assign free ones.
        for (KubeObject service : oldestFirst) {
            if (requestedIp(service).isEmpty() || requestedIp(service).equals(currentIp(service))) {
                assign(service, currentIp(service), free);
            }
        }
        oldestFirst.forEach(service -> assign(service, requestedIp(service), free));
        for (KubeObject service : oldestFirst) {
            if (requestedIp(service).isEmpty() && !free.isEmpty()) {
                assign(service, free.getFirst(), free);
            }
        }
    }

    /** A Service with a class belongs to another controller. */
    static boolean isOurs(KubeObject service) {
        return service.text("spec", "type").equals("LoadBalancer")
                && !service.present("spec", "loadBalancerClass");
    }

    /** The address in a Service's status, or nothing. */
    static String currentIp(KubeObject service) {
        return Trees.text(service.at("status", "loadBalancer", "ingress").path(0), "ip");
    }

    /** A Service's address, or nothing. */
    String address(KubeObject service) {
        return addresses.getOrDefault(service.key(), "");
    }

    /** Why a Service has no address. */
    String failureReason(KubeObject service) {
        if (pool.isEmpty()) {
            return "no worker with the image jarnetes-worker has joined, and only those take addresses";
        }
        String range = pool.getFirst() + " to " + pool.getLast();
        return requestedIp(service).isEmpty()
                ? "all addresses from %s are in use".formatted(range)
                : "loadBalancerIP %s must be a free address from %s"
                        .formatted(requestedIp(service), range);
    }

    /** The value of a Node's annotation {@link #HELD}. */
    String heldBy(Node node) {
        return String.join(
                ",", held.getOrDefault(node.name(), List.of()).stream().sorted().toList());
    }

    private void assign(KubeObject service, String address, List<String> free) {
        if (!addresses.containsKey(service.key()) && free.remove(address)) {
            addresses.put(service.key(), address);
            holder(service, address)
                    .ifPresent(node ->
                            held.computeIfAbsent(node.name(), _ -> new ArrayList<>()).add(address));
        }
    }

    /** A move breaks the connections, so a worker keeps an address as long as it can serve it. */
    private Optional<Node> holder(KubeObject service, String address) {
        boolean local = service.text("spec", "externalTrafficPolicy").equals("Local");
        return workers.stream()
                .filter(node -> node.ready() && address.startsWith(network(node)))
                .filter(node -> !local || hasEndpoint(service, node))
                .min(Comparator.comparing(node -> !holds(node, address)));
    }

    private static boolean holds(Node node, String address) {
        return List.of(node.annotations().getOrDefault(HELD, "").split(",")).contains(address);
    }

    private boolean hasEndpoint(KubeObject service, Node node) {
        return slices.stream()
                .filter(slice -> slice.namespace().equals(service.namespace()))
                .filter(slice -> service.name().equals(slice.label("kubernetes.io/service-name")))
                .flatMap(slice -> slice.endpoints().stream())
                .anyMatch(endpoint ->
                        Trees.text(endpoint, "nodeName").equals(node.name())
                                && endpoint.path("conditions").path("ready").asBoolean(true));
    }

    private static String requestedIp(KubeObject service) {
        return service.text("spec", "loadBalancerIP");
    }

    private static List<String> pool(String network) {
        return IntStream.rangeClosed(FIRST, LAST).mapToObj(last -> network + last).toList();
    }

    /** A Node's IPv4 address up to its last dot, or nothing. */
    private static String network(Node node) {
        String address = internalAddress(node);
        return address.substring(0, address.lastIndexOf('.') + 1);
    }

    private static String internalAddress(Node node) {
        return Trees.items(node.status(), "addresses").stream()
                .filter(entry -> Trees.text(entry, "type").equals("InternalIP"))
                .map(entry -> Trees.text(entry, "address"))
                .findFirst()
                .orElse("");
    }
}
