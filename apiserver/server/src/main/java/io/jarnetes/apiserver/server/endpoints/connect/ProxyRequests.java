package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.endpoints.request.RequestInfo;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.WebRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Forwards the requests of {@code .../proxy}. */
final class ProxyRequests {

    private ProxyRequests() {}

    static void forward(
            Backend backend,
            ApiRequest request,
            List<Map.Entry<String, String>> headers,
            ApiResponse client) {
        String path = ConnectOptions.path(request);
        String prefix = prefix(request.info());
        boolean browses =
                Set.of("GET", "HEAD").contains(request.method())
                        && ReverseProxy.upgrade(headers).isEmpty();
        if (browses && path.isEmpty() && !request.path().endsWith("/")) {
            // Without the slash, a page's relative links would lead out of the proxy.
            client.start(
                    301,
                    List.of(
                            Map.entry("Location", prefix + "/" + request.rawQuery()),
                            Map.entry("Content-Length", "0")));
            client.end();
            return;
        }
        String target = (path.isEmpty() ? "/" : Forwarding.path(path)) + request.rawQuery();
        String host =
                Objects.requireNonNullElse(request.headers().first("Host"), backend.authority());
        try (RemoteServer server = backend.open(host)) {
            ReverseProxy.forward(
                    server,
                    new WebRequest(request.method(), target, headers, request.body()),
                    Forwarding.origin(request),
                    Duration.ZERO,
                    new ProxyLinks(prefix, backend.authority(), host),
                    client);
        } catch (IOException e) {
            throw unreachable(String.valueOf(e.getMessage()));
        }
    }

    private static String prefix(RequestInfo info) {
        String namespace = info.namespace().isEmpty() ? "" : "/namespaces/" + info.namespace();
        return Forwarding.path(
                "/api/v1" + namespace + "/" + info.resource() + "/" + info.name() + "/proxy");
    }

    static ApiException unreachable(String why) {
        return ApiException.serviceUnavailable("error trying to reach service: " + why);
    }
}
