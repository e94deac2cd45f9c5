package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.net.proxy.ReverseProxy;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Connects authorized and admitted requests to kubelets and Pods. */
public final class Connections {

    private final Forwarding forwarding;
    private final PodLogs logs;
    private final PodStreams streams;
    private final ProxyBackends backends;

    /**
     * @param random chooses among a Service's Pods; must be safe for all threads
     */
    @Inject
    public Connections(
            Listers listers, NodeRoutes nodes, Forwarding forwarding, RandomGenerator random) {
        this.forwarding = forwarding;
        this.logs = new PodLogs(listers, nodes);
        this.streams = new PodStreams(listers, nodes);
        this.backends = new ProxyBackends(listers, nodes, random);
    }

    /** Whether the client asks to switch protocols. */
    public boolean isUpgrade(ApiRequest request) {
        return !ReverseProxy.upgrade(forwarding.harmless(request.headers())).isEmpty();
    }

    /** Returns when the response or the stream has ended. */
    public void serve(ApiRequest request, ApiResponse response) {
        List<Map.Entry<String, String>> headers = forwarding.harmless(request.headers());
        switch (request.info().subresource()) {
            case "log" -> logs.send(request, headers, response);
            case "proxy" ->
                    ProxyRequests.forward(
                            backends.find(request.info()), request, headers, response);
            default -> streams.connect(request, headers, response);
        }
    }
}
