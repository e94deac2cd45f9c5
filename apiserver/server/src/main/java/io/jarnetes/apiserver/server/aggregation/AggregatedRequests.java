package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.reviews.SimulatedServerException;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Forwards requests to aggregated API servers, in the name of their users. */
final class AggregatedRequests {

    /** Discovery has to be quick, because kubectl waits for it. */
    private static final Duration DISCOVERY = Duration.ofSeconds(5);

    private static final String FORWARDED_URI = "X-Forwarded-Uri";

    private AggregatedRequests() {}

    static void forward(FrontProxy proxy, RemoteApi api, ApiRequest request, ApiResponse response) {
        if (!api.available()) {
            refuse(response, "service unavailable");
            return;
        }
        boolean discovery = !request.info().isResourceRequest();
        String target = target(request);
        List<Map.Entry<String, String>> headers = proxy.harmless(request.headers());
        headers.removeIf(each -> each.getKey().equalsIgnoreCase(FORWARDED_URI));
        headers.add(Map.entry(FORWARDED_URI, target.split("\\?", 2)[0]));
        WebRequest asked = new WebRequest(request.method(), target, headers, request.body());
        try {
            ReverseProxy.forward(
                    api.server(),
                    asked,
                    FrontProxy.headers(request.user()),
                    discovery ? DISCOVERY : Duration.ZERO,
                    proxy.redirects(),
                    response);
        } catch (SimulatedServerException e) {
            throw ApiException.notImplemented(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            refuse(response, "error trying to reach service: " + e.getMessage());
        }
    }

    private static void refuse(ApiResponse response, String why) {
        response.sendText(503, ResponseWriter.PLAIN_TEXT, why + "\n");
    }

    private static String target(ApiRequest request) {
        StringBuilder target = new StringBuilder();
        try {
            target.append(new URI(null, null, request.path(), null).toASCIIString());
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException("invalid path: " + request.path(), e);
        }
        char separator = '?';
        for (Map.Entry<String, List<String>> each : new TreeMap<>(request.query()).entrySet()) {
            for (String value : each.getValue()) {
                target.append(separator)
                        .append(URLEncoder.encode(each.getKey(), StandardCharsets.UTF_8))
                        .append('=')
                        .append(URLEncoder.encode(value, StandardCharsets.UTF_8));
                separator = '&';
            }
        }
        return target.toString();
    }
}
