package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.reviews.SimulatedServerException;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Forwards requests to aggregated API servers, in the name of their users. */
final class AggregatedRequests {

    /** Discovery has to be quick, because kubectl waits for it. */
    private static final Duration DISCOVERY = Duration.ofSeconds(5);

    private static final String FORWARDED_URI = "X-Forwarded-Uri";
    private static final String FORWARDED_FOR = "X-Forwarded-For";

    private AggregatedRequests() {}

    static void forward(FrontProxy proxy, RemoteApi api, ApiRequest request, ApiResponse response) {
        if (!api.available()) {
            refuse(response, "service unavailable");
            return;
        }
        boolean discovery = !request.info().isResourceRequest();
        String target = target(request);
        List<Map.Entry<String, String>> headers = proxy.harmless(request.headers());
        headers.removeIf(each ->
                each.getKey().equalsIgnoreCase(FORWARDED_URI)
                        || each.getKey().equalsIgnoreCase(FORWARDED_FOR));
        WebRequest asked = new WebRequest(request.method(), target, headers, request.body());
        try {
            ReverseProxy.forward(
                    api.server(),
                    asked,
                    vouchedFor(request),
                    discovery ? DISCOVERY : Duration.ZERO,
                    proxy.redirects(),
                    response);
        } catch (SimulatedServerException e) {
            throw ApiException.notImplemented(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            refuse(response, "error trying to reach service: " + e.getMessage());
        }
    }

    /** The headers that the client can neither forge nor remove. */
    private static List<Map.Entry<String, String>> vouchedFor(ApiRequest request)
            throws IOException {
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(FrontProxy.headers(request.user()));
        headers.add(Map.entry(FORWARDED_URI, path(request)));
        request.headers()
                .all(FORWARDED_FOR)
                .forEach(each -> headers.add(Map.entry(FORWARDED_FOR, each)));
        return headers;
    }

    /**
     * Not with java.net.URI, which normalizes Unicode and so changes the name that was authorized.
     */
    private static String path(ApiRequest request) {
        return URLEncoder.encode(request.path(), StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/")
                .replace("%3A", ":");
    }

    private static void refuse(ApiResponse response, String why) {
        response.sendText(503, ResponseWriter.PLAIN_TEXT, why + "\n");
    }

    private static String target(ApiRequest request) {
        StringBuilder target = new StringBuilder(path(request));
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
