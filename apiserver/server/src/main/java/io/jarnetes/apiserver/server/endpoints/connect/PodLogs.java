package io.jarnetes.apiserver.server.endpoints.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.server.authentication.WebSocketTokens;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.endpoints.request.Query;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.apiserver.server.lookup.Listers;
import io.jarnetes.apiserver.server.nodes.NodeRoutes;
import io.jarnetes.apiserver.server.webhook.ServerErrors;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.HeaderRules;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.ResponseClosedException;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** {@code pods/log}: a new request to the kubelet, with none of the client's headers. */
record PodLogs(Listers listers, NodeRoutes nodes) {

    private static final int BUFFER_BYTES = 32 * 1024;
    private static final int MAX_ERROR_BYTES = 50_000;
    private static final Duration RESTART = Duration.ofSeconds(3);
    private static final Duration RETRY = Duration.ofMillis(100);
    private static final String ELSEWHERE =
            " (`jarnetes node` on another machine needs --address; see docs/reference/streams.md)";
    private static final String BASE64 = "base64.binary.k8s.io";
    private static final List<String> PROTOCOLS = List.of("", "binary.k8s.io", BASE64);
    private static final Map.Entry<String, String> TEXT = Map.entry("Content-Type", "text/plain");

    void send(ApiRequest request, List<Map.Entry<String, String>> headers, ApiResponse client) {
        RequestInfo info = request.info();
        PodLogOptions options = PodLogOptions.of(new Query(request.query()), info.name());
        JsonNode pod = listers.existing("pods", info.namespace(), info.name());
        String target =
                "/containerLogs"
                        + KubeletPaths.container(pod, options.container())
                        + Forwarding.query(options.parameters());
        String node = Trees.text(pod, "spec", "nodeName");
        if (node.isEmpty()) {
            client.start(204, List.of());
            client.end();
            return;
        }
        try (RemoteResponse log = open(node, target, options, client)) {
            check(log, info.name());
            copy(log.body(), options.follow(), start(headers, client), client);
        } catch (IOException e) {
            throw ApiException.unclassified(String.valueOf(e.getMessage()));
        }
    }

    /**
     * After a restart, simulated nodes count as Ready a moment before they announce their new port.
     */
    private RemoteResponse open(
            String node, String target, PodLogOptions options, ApiResponse client) {
        RemoteRequest get = new RemoteRequest("GET", target, List.of(), new byte[0], false);
        long endNanos = System.nanoTime() + RESTART.toNanos();
        while (true) {
            Backend kubelet = kubelet(node, options);
            try (RemoteServer server = kubelet.open(kubelet.authority())) {
                return server.send(get, Duration.ZERO, client::onClose);
            } catch (IOException e) {
                boolean refused = e instanceof ConnectException;
                if (!refused || !nodes.isSimulated(node) || System.nanoTime() - endNanos > 0) {
                    String hint = refused && kubelet.host().equals("127.0.0.1") ? ELSEWHERE : "";
                    throw ApiException.unclassified(
                            "Get "
                                    + GoQuote.of("https://" + kubelet.authority() + target)
                                    + ": "
                                    + e.getMessage()
                                    + hint);
                }
            }
            LockSupport.parkNanos(RETRY.toNanos());
        }
    }

    private Backend kubelet(String node, PodLogOptions options) {
        NodeRoutes.Kubelet kubelet = nodes.kubelet(node);
        return Backend.of(
                kubelet,
                nodes.tls().forLogs(kubelet.host(), options.verified()),
                nodes.config().timeout());
    }

    /** A kubelet's errors are plain text. */
    private static void check(RemoteResponse log, String pod) throws IOException {
        int code = log.status();
        if (code / 100 == 2) {
            return;
        }
        if (code < 400) {
            throw new IOException(
                    code / 100 == 3 ? "redirects forbidden" : "unexpected status " + code);
        }
        String text = new String(log.body().readNBytes(MAX_ERROR_BYTES), UTF_8);
        throw switch (code) {
            case 400 -> ApiException.badRequest(text);
            case 500 -> ApiException.internalError(text);
            default ->
                    new ApiException(
                            new ApiStatus(
                                    code,
                                    ServerErrors.reason(code),
                                    ServerErrors.text(code, text) + " ( pods/log " + pod + ")",
                                    new StatusDetails(pod, "", "pods/log", "", List.of(), 0)));
        };
    }

    /** Starts the response, and returns the encoding of its parts. */
    private static UnaryOperator<byte[]> start(
            List<Map.Entry<String, String>> headers, ApiResponse client) {
        if (!ReverseProxy.upgrade(headers).equalsIgnoreCase("websocket")) {
            client.start(200, List.of(TEXT));
            return UnaryOperator.identity();
        }
        String offered = HeaderRules.first(headers, WebSocketTokens.HEADER);
        String protocol =
                Stream.of(offered.split(",", -1))
                        .filter(PROTOCOLS::contains)
                        .findFirst()
                        .orElseThrow(() -> unknown(offered));
        client.start(200, List.of(TEXT, Map.entry(WebSocketTokens.HEADER, protocol)));
        // Upstream's first message is empty.
        client.write(new byte[0]);
        return protocol.equals(BASE64) ? Base64.getEncoder()::encode : UnaryOperator.identity();
    }

    private static ApiException unknown(String protocols) {
        return new ApiException(
                new ApiStatus(
                        403,
                        "Forbidden",
                        "requested protocol(s) are not supported: ["
                                + protocols
                                + "]; supports ["
                                + String.join(" ", PROTOCOLS)
                                + "]",
                        null));
    }

    private static void copy(
            InputStream log, boolean follow, UnaryOperator<byte[]> encoding, ApiResponse client) {
        byte[] buffer = new byte[BUFFER_BYTES];
        try {
            while (true) {
                client.flush();
                // A kubelet sends each line by itself. Only a follower needs it at once.
                int read = follow ? log.read(buffer) : log.readNBytes(buffer, 0, buffer.length);
                if (read <= 0) {
                    break;
                }
                client.write(encoding.apply(Arrays.copyOf(buffer, read)));
            }
        } catch (IOException e) {
            // The client must not take a part of the log for the whole.
            throw new ResponseClosedException("the kubelet's log was cut off: " + e.getMessage());
        }
        client.end();
    }
}
