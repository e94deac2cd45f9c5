package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Groups that are too many for a token: the token names another place that has them (OpenID Connect
 * Core 1.0, section 5.6.2).
 */
final class DistributedClaims {

    private final String claim;
    private final UrlClient fetcher;
    private final Function<String, TokenVerifier> verifiers;
    private final Map<String, TokenVerifier> known = new ConcurrentHashMap<>();

    /**
     * @param claim the only claim that is looked up; empty for none
     * @param verifiers by the URLs of issuers
     */
    DistributedClaims(String claim, UrlClient fetcher, Function<String, TokenVerifier> verifiers) {
        this.claim = claim;
        this.fetcher = fetcher;
        this.verifiers = verifiers;
    }

    /** Adds the claim if it is missing and kept in another place. */
    void addTo(ObjectNode claims) throws AuthenticationException {
        String source = Trees.text(claims.get("_claim_names"), claim);
        if (claim.isEmpty() || claims.has(claim) || source.isEmpty()) {
            return;
        }
        JsonNode place = claims.path("_claim_sources").path(source);
        String url = Trees.text(place, "endpoint");
        if (!url.isEmpty()) {
            claims.set(claim, fetch(url, Trees.text(place, "access_token")));
        }
    }

    private JsonNode fetch(String url, String access) throws AuthenticationException {
        String token;
        try {
            WholeResponse found = fetcher.get(url, access.isEmpty() ? "" : "Bearer " + access);
            if (found.status() / 100 != 2) {
                throw new IOException(
                        "error while getting distributed claim JWT: status " + found.status());
            }
            token = found.text(StandardCharsets.US_ASCII).strip();
        } catch (IOException | IllegalArgumentException e) {
            throw failed(
                    "while getting distributed claim " + GoQuote.of(claim) + ": " + e.getMessage());
        }
        String issuer = UnverifiedToken.issuer(token);
        if (!issuer.startsWith("https://")) {
            throw failed(
                    "verifying untrusted issuer " + issuer + " failed: it is not an https URL");
        }
        JsonNode value;
        try {
            value = known.computeIfAbsent(issuer, verifiers).verify(token).get(claim);
        } catch (AuthenticationException e) {
            throw failed("verify distributed claim token: " + e.getMessage());
        }
        if (value == null) {
            throw failed(
                    "jwt returned by distributed claim endpoint "
                            + GoQuote.of(url)
                            + " did not contain claim: "
                            + claim);
        }
        return value;
    }

    private static AuthenticationException failed(String why) {
        return new AuthenticationException(
                "oidc: could not expand distributed claims: " + Excerpt.of(why));
    }
}
