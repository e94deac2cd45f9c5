package io.jarnetes.apiserver.server.authentication.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.net.dial.ProxyVariables;
import io.jarnetes.text.Excerpt;
import io.jarnetes.text.GoQuote;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.PublicKey;
import java.text.ParseException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.JsonNode;

/**
 * The keys that an issuer signs with. They are fetched for the first token, and again when a token
 * names an unknown key, because issuers replace their keys.
 */
final class IssuerKeys {

    private static final String WELL_KNOWN = "/.well-known/openid-configuration";

    /**
     * Limits the requests to the issuer, which tokens with made-up key names would cause otherwise.
     */
    private static final long MIN_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

    private final JwtSettings.Issuer issuer;
    private final UrlClient fetcher;
    private final ReentrantLock fetching = new ReentrantLock();
    private volatile State state = new State("", List.of(), "", 0);

    /**
     * @param url of the keys; empty until the issuer has told it
     * @param failure why the last attempt to fetch keys failed; empty if it didn't
     * @param triedAt 0 for never
     */
    private record State(String url, List<Key> keys, String failure, long triedAt) {}

    private record Key(String id, PublicKey key) {}

    /** A client that trusts the issuer's server. */
    static UrlClient fetcher(JwtSettings.Issuer issuer) {
        String authorities = issuer.authorities();
        return new UrlClient(
                authorities.isEmpty()
                        ? null
                        : Pem.certificates(authorities, "certificateAuthority"),
                ProxyVariables.ofThisProcess()::proxy);
    }

    /** Starts with the keys of an earlier configuration, if they came from the same server. */
    void inherit(IssuerKeys earlier) {
        if (issuer.isSameServer(earlier.issuer)) {
            state = earlier.state;
        }
    }

    IssuerKeys(JwtSettings.Issuer issuer, UrlClient fetcher) {
        this.issuer = issuer;
        this.fetcher = fetcher;
    }

    /**
     * @throws AuthenticationException if none of the issuer's keys has signed the token
     */
    void verify(UnverifiedToken token) throws AuthenticationException {
        State known = state;
        if (signed(token, known.keys)) {
            return;
        }
        State next = refreshed(known);
        if (next.url.isEmpty()) {
            throw new AuthenticationException(
                    "oidc: authenticator not initialized: " + next.failure);
        }
        if (next == known || !signed(token, next.keys)) {
            throw new AuthenticationException(
                    "oidc: verify token: failed to verify signature: "
                            + (next.failure.isEmpty()
                                    ? "failed to verify id token signature"
                                    : "fetching keys " + next.failure));
        }
    }

    private static boolean signed(UnverifiedToken token, List<Key> keys) {
        return keys.stream()
                .filter(each -> token.keyId().isEmpty() || token.keyId().equals(each.id))
                .anyMatch(each -> token.isSignedBy(each.key));
    }

    /**
     * Reads only the numbers of a key, as Go does; empty for a key that can't verify our
     * algorithms.
     */
    private static Optional<Key> key(JsonNode published) {
        Map<String, Object> numbers = new HashMap<>();
        for (String field : List.of("kty", "n", "e", "crv", "x", "y")) {
            numbers.put(field, Trees.text(published, field));
        }
        try {
            return JWK.parse(numbers) instanceof AsymmetricJWK pair
                    ? Optional.of(new Key(Trees.text(published, "kid"), pair.toPublicKey()))
                    : Optional.empty();
        } catch (ParseException | JOSEException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /**
     * Fetches newer keys than {@code known}, which had none for the token; returns the same ones if
     * it is too early for another request.
     */
    private State refreshed(State known) {
        fetching.lock();
        try {
            boolean early =
                    state.triedAt != 0 && System.nanoTime() - state.triedAt < MIN_INTERVAL_NANOS;
            if (state == known && !early) {
                state = fetch(known);
            }
            return state;
        } finally {
            fetching.unlock();
        }
    }

    private State fetch(State known) {
        String url = known.url;
        try {
            url = url.isEmpty() ? discover() : url;
            List<Key> keys =
                    Trees.items(document(url), "keys").stream()
                            .flatMap(each -> key(each).stream())
                            .toList();
            return new State(url, keys, "", System.nanoTime());
        } catch (IOException e) {
            String why = String.valueOf(e.getMessage());
            return new State(url, known.keys, why, System.nanoTime());
        }
    }

    /** The URL of the keys, from the issuer's configuration. */
    String discover() throws IOException {
        String url =
                issuer.discoveryUrl().isEmpty()
                        ? issuer.url().replaceFirst("/$", "") + WELL_KNOWN
                        : issuer.discoveryUrl();
        JsonNode discovery = document(url);
        String name = Trees.text(discovery, "issuer");
        if (!name.equals(issuer.url())) {
            throw new IOException(
                    "oidc: issuer did not match the issuer returned by provider, expected "
                            + GoQuote.of(issuer.url())
                            + " got "
                            + GoQuote.of(Excerpt.of(name)));
        }
        String keys = Trees.text(discovery, "jwks_uri");
        if (keys.isEmpty()) {
            throw new IOException("the issuer's configuration at " + url + " has no jwks_uri");
        }
        return keys;
    }

    private JsonNode document(String url) throws IOException {
        WholeResponse document;
        try {
            document = fetcher.get(url, "");
        } catch (IllegalArgumentException e) {
            throw new IOException(GoQuote.of(url) + " is not a valid URL", e);
        }
        if (document.status() != 200) {
            throw new IOException(url + " returned status " + document.status());
        }
        try {
            return Json.parse(document.text(StandardCharsets.UTF_8));
        } catch (IllegalArgumentException e) {
            throw new IOException(url + " didn't return a JSON object", e);
        }
    }
}
