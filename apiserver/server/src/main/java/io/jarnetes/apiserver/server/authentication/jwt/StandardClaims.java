package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.base.FieldTypes;
import io.jarnetes.kubemodel.Trees;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The claims that every ID token is checked by, read as Go fills a struct: names match in any case,
 * and a value of a wrong type spoils the token.
 */
final class StandardClaims {
    private static final Instant ZERO = Instant.parse("0001-01-01T00:00:00Z");
    private static final Pattern NUMBER =
            Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?([eE][-+]?\\d+)?");

    /** Far beyond any real time, and within the years that Java can print. */
    private static final long MAX_SECONDS = 1L << 54;

    private static final FieldTypes TYPES =
            new FieldTypes(
                    """
                    sub string
                    nonce string
                    at_hash string
                    _claim_names object
                    _claim_sources object
                    """);

    private final List<String> audiences;
    private final Instant expiry;
    private final Instant notBefore;

    StandardClaims(ObjectNode all) throws AuthenticationException {
        ObjectNode claims = Trees.object();
        all.forEachEntry((name, value) -> claims.set(name.toLowerCase(Locale.ROOT), value));
        // For a token, this is a claim like any other.
        claims.remove("kind");
        List<String> mistyped = TYPES.check(claims).mistyped();
        if (!mistyped.isEmpty()) {
            throw unreadable(mistyped.getFirst());
        }
        audiences = audiences(claims.path("aud"));
        expiry = time(claims, "exp");
        notBefore = claims.hasNonNull("nbf") ? time(claims, "nbf") : ZERO;
        time(claims, "iat");
        checkSources(claims);
    }

    List<String> audiences() {
        return audiences;
    }

    /** Long ago if the token has none. */
    Instant expiry() {
        return expiry;
    }

    Instant notBefore() {
        return notBefore;
    }

    private static List<String> audiences(JsonNode claim) throws AuthenticationException {
        if (claim.isString()) {
            return List.of(claim.stringValue());
        }
        if (Trees.texts(claim).size() != claim.size()) {
            throw unreadable("aud must be a string or a list of strings");
        }
        return Trees.texts(claim);
    }

    /** Seconds, which may have a fraction and may be quoted. */
    private static Instant time(JsonNode claims, String name) throws AuthenticationException {
        JsonNode claim = claims.get(name);
        if (claim == null) {
            return ZERO;
        }
        String text = claim.isString() ? claim.stringValue() : claim.toString();
        if (!NUMBER.matcher(text).matches() || Math.abs(Double.parseDouble(text)) >= 0x1p63) {
            throw unreadable(name + " must be a number of seconds");
        }
        return Instant.ofEpochSecond(
                Math.clamp((long) Double.parseDouble(text), -MAX_SECONDS, MAX_SECONDS));
    }

    private static void checkSources(JsonNode claims) throws AuthenticationException {
        for (JsonNode source : claims.path("_claim_names")) {
            if (Trees.text(source).isEmpty()) {
                throw TokenVerifier.refused("failed to obtain source from claim name");
            }
            if (!claims.path("_claim_sources").has(source.stringValue())) {
                throw TokenVerifier.refused("source does not exist");
            }
        }
    }

    private static AuthenticationException unreadable(String why) {
        return TokenVerifier.refused("failed to unmarshal claims: " + why);
    }
}
