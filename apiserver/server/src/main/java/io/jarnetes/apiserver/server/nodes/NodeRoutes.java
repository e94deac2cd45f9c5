package io.jarnetes.apiserver.server.nodes;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.net.Urls;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.text.GoIp;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides at which address a kubelet or a Pod is called, and whether at all.
 *
 * @param confined whether to refuse all addresses in objects, which a stranger may have written
 */
public record NodeRoutes(
        Listers listers,
        KubeletConfig config,
        KubeletTls tls,
        boolean confined,
        WorkerAdvice workers) {

    /** A node with this label has a gateway to its Pods, for servers without a route to them. */
    private static final String GATEWAY_LABEL = "jarnetes.io/pod-proxy-port";

    /** A node may write anything into its addresses. */
    private static final Pattern HOST = Pattern.compile("[A-Za-z0-9._-]+");

    /** Where a kubelet listens. */
    public record Kubelet(String host, int port) {}

    /** Whether {@code --simulated-nodes} names the node. Only this may grant anything. */
    public boolean isSimulated(String node) {
        return config.simulatedNodes().contains(node);
    }

    /**
     * Simulated nodes make up private addresses, which may be somebody else's. A node's own word is
     * enough not to dial those, but for nothing else: the call fails as any other.
     */
    public static boolean disowns(@Nullable JsonNode node, String address) {
        InetAddress literal = literal(address);
        return Trees.text(node, "status", "nodeInfo", "containerRuntimeVersion")
                        .startsWith("simulated://")
                && (literal == null || literal.isSiteLocalAddress());
    }

    /** Why an address that its node disowns isn't dialled. */
    public static String disowned(String node) {
        return "node "
                + GoQuote.of(node)
                + " says that it is simulated, but --simulated-nodes doesn't name it";
    }

    /**
     * @throws ApiException if there is no such node, or it has no address that may be dialled
     */
    public Kubelet kubelet(String name) {
        // Not from the cache: a node that has just restarted may have another port.
        ObjectNode node = listers.existing("nodes", "", name);
        int port =
                (int) Trees.number(node, 0, "status", "daemonEndpoints", "kubeletEndpoint", "Port");
        Kubelet kubelet = new Kubelet(host(node), port > 0 ? port : config.port());
        if (confined && !(isSimulated(name) && kubelet.host().equals("127.0.0.1"))) {
            throw ApiException.serviceUnavailable(notPermitted(kubelet.host(), kubelet.port()));
        }
        return kubelet;
    }

    /** The route to a host that an object names. A confined server doesn't even look it up. */
    public RemoteServer.Route toHost(String host, int port) {
        return () -> {
            requireUnconfined(host, port);
            return RemoteServer.to(host, port).find();
        };
    }

    private void requireUnconfined(String host, int port) throws IOException {
        if (confined) {
            throw new IOException(notPermitted(host, port));
        }
    }

    /** Go's error when a local firewall forbids a connection. */
    private static String notPermitted(String host, int port) {
        return "dial tcp " + Urls.hostPort(host, port) + ": connect: operation not permitted";
    }

    private String host(JsonNode node) {
        String name = Trees.name(node);
        if (isSimulated(name)) {
            // Its InternalIP is made up. It gives the address on which it listens as its host name.
            return address(node, List.of("Hostname"))
                    .filter(host -> literal(host) != null)
                    .orElseThrow(() ->
                            ApiException.serviceUnavailable(
                                    "the simulated node "
                                            + GoQuote.of(name)
                                            + " hasn't announced where it serves logs"));
        }
        String host = address(node, config.addressTypes()).orElseThrow(() -> noAddress(node));
        if (disowns(node, host)) {
            throw ApiException.serviceUnavailable(disowned(name));
        }
        if (literal(host) == null && !HOST.matcher(host).matches()) {
            throw ApiException.unclassified(
                    "node " + GoQuote.of(name) + " has the invalid address " + GoQuote.of(host));
        }
        return host;
    }

    private static Stream<JsonNode> addresses(JsonNode node) {
        return Trees.items(node, "status", "addresses").stream();
    }

    private static Optional<String> address(JsonNode node, List<String> types) {
        return types.stream()
                .flatMap(type ->
                        addresses(node).filter(each -> Trees.text(each, "type").equals(type)))
                .map(each -> Trees.text(each, "address"))
                .findFirst();
    }

    private static ApiException noAddress(JsonNode node) {
        String known =
                addresses(node)
                        .map(each ->
                                "{"
                                        + Trees.text(each, "type")
                                        + " "
                                        + Trees.text(each, "address")
                                        + "}")
                        .collect(Collectors.joining(" ", "[", "]"));
        return ApiException.unclassified("no preferred addresses found; known addresses: " + known);
    }

    /**
     * The way to a Pod of a real node. Only its own node can be its gateway, so no node can attract
     * the calls for another's Pods.
     *
     * @param nodeName empty if it isn't known
     */
    public RemoteServer.Way toPod(String nodeName, InetSocketAddress pod) throws IOException {
        requireUnconfined(pod.getHostString(), pod.getPort());
        ObjectNode node = listers.get("", "nodes", "", nodeName).orElse(null);
        String port = Trees.text(node, "metadata", "labels", GATEWAY_LABEL);
        if (node == null || !Urls.isPort(port) || hasAddress(node, pod.getAddress())) {
            return new RemoteServer.Way(List.of(pod), null);
        }
        try {
            return new RemoteServer.Way(
                    List.of(pod),
                    new RemoteServer.Gateway(
                            host(node), Integer.parseInt(port), tls.forKubelets()));
        } catch (ApiException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static boolean hasAddress(JsonNode node, InetAddress address) {
        return addresses(node)
                .anyMatch(each -> address.equals(literal(Trees.text(each, "address"))));
    }

    /** The IP address in the text; null if it is anything else, such as a name. */
    public static @Nullable InetAddress literal(String text) {
        byte[] bytes = text.isEmpty() ? null : GoIp.sloppy(text);
        try {
            return bytes == null ? null : InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an address has 4 or 16 bytes", e);
        }
    }
}
