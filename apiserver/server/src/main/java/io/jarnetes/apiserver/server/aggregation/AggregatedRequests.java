package io.jarnetes.apiserver.server.aggregation;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.endpoints.request.Forwarding;
import io.jarnetes.apiserver.server.reviews.SimulatedServerException;
import io.jarnetes.net.proxy.ReverseProxy;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.text.Excerpt;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Forwards requests to aggregated API servers, in the name of their users. */
final class AggregatedRequests {

    /** Discovery has to be quick, because kubectl waits for it. */
    private static final Duration DISCOVERY = Duration.ofSeconds(5);

    private AggregatedRequests() {}

    static void forward(FrontProxy proxy, RemoteApi api, ApiRequest request, ApiResponse response) {
        if (!api.available()) {
            refuse(response, "service unavailable");
            return;
        }
        boolean discovery = !request.info().isResourceRequest();
        String target = Forwarding.path(request.path()) + Forwarding.query(request.query());
        List<Map.Entry<String, String>> headers = proxy.forwarding().harmless(request.headers());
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
        headers.addAll(Forwarding.origin(request));
        return headers;
    }

    private static void refuse(ApiResponse response, String why) {
        response.sendText(503, ResponseWriter.PLAIN_TEXT, Excerpt.of(why) + "\n");
    }
}
