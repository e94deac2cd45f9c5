package io.jarnetes.apiserver.server.authentication.jwt;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.jwk.AsymmetricJWK;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.net.client.WholeResponse;
import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The keys that an issuer signs with. They are fetched for the first token, and again when a token
 * names an unknown key, because issuers replace their keys.
 */
final class IssuerKeys {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();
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
    private record State(String url, List<JWK> keys, String failure, long triedAt) {}

    IssuerKeys(JwtSettings.Issuer issuer, UrlClient fetcher) {
        this.issuer = issuer;
        this.fetcher = fetcher;
    }

    /**
     * @throws AuthenticationException if none of the issuer's keys has signed the token
     */
    void verify(JWSObject token) throws AuthenticationException {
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

    private static boolean signed(JWSObject token, List<JWK> keys) {
        JWSHeader header = token.getHeader();
        for (JWK key : keys) {
            boolean named = header.getKeyID() == null || header.getKeyID().equals(key.getKeyID());
            if (named && key instanceof AsymmetricJWK pair) {
                try {
                    if (token.verify(
                            new DefaultJWSVerifierFactory()
                                    .createJWSVerifier(header, pair.toPublicKey()))) {
                        return true;
                    }
                } catch (JOSEException e) {
                    // The key doesn't fit the token's algorithm.
                    continue;
                }
            }
        }
        return false;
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
            JWKSet set = JWKSet.parse(text(url));
            return new State(url, List.copyOf(set.getKeys()), "", System.nanoTime());
        } catch (IOException | ParseException | JacksonException e) {
            String why = String.valueOf(e.getMessage());
            return new State(url, known.keys, why, System.nanoTime());
        }
    }

    /** The URL of the keys, from the issuer's configuration. */
    private String discover() throws IOException {
        String url =
                issuer.discoveryUrl().isEmpty()
                        ? issuer.url().replaceFirst("/$", "") + WELL_KNOWN
                        : issuer.discoveryUrl();
        JsonNode discovery = MAPPER.readTree(text(url));
        String name = Trees.text(discovery, "issuer");
        if (!name.equals(issuer.url())) {
            throw new IOException(
                    "oidc: issuer did not match the issuer returned by provider, expected "
                            + GoQuote.of(issuer.url())
                            + " got "
                            + GoQuote.of(name));
        }
        String keys = Trees.text(discovery, "jwks_uri");
        if (keys.isEmpty()) {
            throw new IOException("the issuer's configuration at " + url + " has no jwks_uri");
        }
        return keys;
    }

    private String text(String url) throws IOException {
        WholeResponse document;
        try {
            document = fetcher.get(url, "");
        } catch (IllegalArgumentException e) {
            throw new IOException(GoQuote.of(url) + " is not a valid URL", e);
        }
        if (document.status() != 200) {
            throw new IOException(url + " returned status " + document.status());
        }
        return document.text(StandardCharsets.UTF_8);
    }
}
