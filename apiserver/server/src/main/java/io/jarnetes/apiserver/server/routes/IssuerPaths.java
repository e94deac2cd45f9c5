package io.jarnetes.apiserver.server.routes;

import io.jarnetes.apiserver.server.authentication.serviceaccounts.IssuerDiscovery;
import io.jarnetes.apiserver.server.authentication.serviceaccounts.ServiceAccountKeys;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import io.jarnetes.apiserver.server.http.answers.Answers;
import io.jarnetes.apiserver.server.http.answers.PathMux;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Tells others how to verify service accounts' tokens. */
final class IssuerPaths {

    private final JsonNode configuration;
    private final JsonNode keys;

    @Inject
    IssuerPaths(ApiServerConfig config, ServiceAccountKeys verifying, PublicAddress address) {
        ApiServerConfig.Tokens tokens = config.tokens();
        String uri =
                tokens.jwksUri().isEmpty()
                        ? "https://" + address + "/openid/v1/jwks"
                        : tokens.jwksUri();
        this.configuration =
                IssuerDiscovery.configuration(tokens.issuers().getFirst(), uri, verifying);
        this.keys = IssuerDiscovery.keySet(verifying);
    }

    void install(PathMux mux) {
        for (String end : List.of("", "/")) {
            mux.handle(
                    "/.well-known/openid-configuration" + end,
                    (q, r) -> write(q, r, "application/json", configuration));
            mux.handle(
                    "/openid/v1/jwks" + end,
                    (q, r) -> write(q, r, "application/jwk-set+json", keys));
        }
    }

    private static void write(
            ApiRequest request, ApiResponse response, String type, JsonNode tree) {
        Answers.onlyGet(request);
        byte[] body = tree.toString().getBytes(StandardCharsets.UTF_8);
        response.start(
                200,
                List.of(
                        Map.entry("Cache-Control", "public, max-age=3600"),
                        Map.entry("Content-Type", type),
                        Map.entry("Content-Length", String.valueOf(body.length))));
        response.write(body);
        response.end();
    }
}
