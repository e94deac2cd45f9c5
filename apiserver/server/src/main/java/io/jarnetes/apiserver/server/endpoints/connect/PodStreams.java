package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.WebRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/**
 * exec, attach and port-forward. Client and kubelet agree on SPDY or WebSocket, and their bytes are
 * passed on unread.
 */
record PodStreams(Listers listers, NodeRoutes nodes) {

    private static final String V4 = "v4.channel.k8s.io";
    private static final String V5 = "v5.channel.k8s.io";

    /** The names of the options here and at a kubelet. */
    private static final Map<String, String> FLAGS =
            Map.of("stdin", "input", "stdout", "output", "stderr", "error", "tty", "tty");

    void connect(ApiRequest request, List<Map.Entry<String, String>> headers, ApiResponse client) {
        RequestInfo info = request.info();
        JsonNode pod = listers.existing("pods", info.namespace(), info.name());
        String target = target(request, pod);
        Backend kubelet = kubelet(info, Trees.text(pod, "spec", "nodeName"));
        if (ReverseProxy.upgrade(headers).isEmpty()) {
            throw ApiException.badRequest("Upgrade request required");
        }
        boolean widened = v4WillDo(request, headers);
        // No body: a kubelet would read further options from a form, which admission hasn't seen.
        WebRequest handshake =
                new WebRequest(
                        request.method(), target, widened ? withV4(headers) : headers, new byte[0]);
        try (RemoteServer server = kubelet.open(kubelet.authority())) {
            ReverseProxy.forward(
                    server,
                    handshake,
                    Forwarding.origin(request),
                    Duration.ZERO,
                    reply -> widened ? asV5(reply) : reply,
                    client);
        } catch (IOException e) {
            throw ApiException.unclassified("error dialing backend: " + e.getMessage());
        }
    }

    private Backend kubelet(RequestInfo info, String node) {
        if (node.isEmpty()) {
            throw ApiException.badRequest("pod " + info.name() + " does not have a host assigned");
        }
        if (nodes.config().isControlPlane(node)
                && info.namespace().equals("kube-system")
                && info.subresource().equals("exec")) {
            throw ApiException.impossible(
                    "the control plane's programs run without containers here, so type the command, such as etcdctl, in your own shell");
        }
        if (nodes.isSimulated(node)) {
            throw Backend.simulated(info, nodes.workers());
        }
        return Backend.of(nodes.kubelet(node), nodes.tls().forKubelets(), nodes.config().timeout());
    }

    private static String target(ApiRequest request, JsonNode pod) {
        String kind = request.info().subresource();
        if (kind.equals("portforward")) {
            String ports =
                    ConnectOptions.ports(request).stream()
                            .map(String::valueOf)
                            .collect(Collectors.joining("%2C"));
            return "/portForward"
                    + KubeletPaths.pod(pod)
                    + (ports.isEmpty() ? "" : "?port=" + ports);
        }
        Query query = new Query(request.query());
        Map<String, List<String>> parameters = new HashMap<>();
        parameters.put("command", ConnectOptions.command(request));
        FLAGS.forEach((ours, theirs) ->
                parameters.put(theirs, query.flag(ours) ? List.of("1") : List.of()));
        return "/"
                + kind
                + KubeletPaths.container(pod, query.text("container"))
                + Forwarding.query(parameters);
    }

    /**
     * kubectl offers only v5, which kubelets before 1.36 refuse; it then connects again with SPDY.
     * But v5 only adds a way to close standard input, so without that the two are the same.
     */
    private static boolean v4WillDo(ApiRequest request, List<Map.Entry<String, String>> headers) {
        return HeaderRules.first(headers, WebSocketTokens.HEADER).equals(V5)
                && !new Query(request.query()).flag("stdin");
    }

    private static List<Map.Entry<String, String>> withV4(List<Map.Entry<String, String>> headers) {
        return headers.stream()
                .map(each ->
                        each.getKey().equalsIgnoreCase(WebSocketTokens.HEADER)
                                ? Map.entry(each.getKey(), V5 + "," + V4)
                                : each)
                .toList();
    }

    private static ReverseProxy.Reply asV5(ReverseProxy.Reply reply) {
        return reply.header(WebSocketTokens.HEADER).equals(V4)
                ? reply.with(WebSocketTokens.HEADER, V5)
                : reply;
    }
}
