package io.jarnetes.apiserver.server.authentication;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.factories.DefaultJWSVerifierFactory;
import com.nimbusds.jose.util.Base64URL;
import io.jarnetes.kubemodel.Trees;
import java.security.PublicKey;
import java.util.Base64;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A JSON Web Token, read as Go's libraries read it. Nimbus's parser would skip stray characters in
 * a signature, and refuse header fields that nobody uses.
 */
public final class UnverifiedToken {
    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private final JsonNode header;
    private final ObjectNode claims;
    private final byte[] signed;
    private final Base64URL signature;

    private UnverifiedToken(String[] parts) {
        header = object(parts[0]);
        claims = object(parts[1]);
        signed = (parts[0] + "." + parts[1]).getBytes(UTF_8);
        signature = Base64URL.encode(bytes(parts[2]));
    }

    /** Empty if the token is malformed. */
    public static Optional<UnverifiedToken> parse(String token) {
        String[] parts = token.split("\\.", 4);
        try {
            return parts.length == 3 ? Optional.of(new UnverifiedToken(parts)) : Optional.empty();
        } catch (IllegalArgumentException | JacksonException e) {
            return Optional.empty();
        }
    }

    /** The claim {@code iss}; empty if there is none, or if this isn't a JSON Web Token. */
    public static String issuer(String token) {
        return parse(token).map(parsed -> Trees.text(parsed.claims, "iss")).orElse("");
    }

    private static ObjectNode object(String part) {
        if (MAPPER.readTree(new String(bytes(part), UTF_8)) instanceof ObjectNode object) {
            return object;
        }
        throw new IllegalArgumentException("not a JSON object");
    }

    /** Decodes base64url, which must have no padding. */
    static byte[] bytes(String encoded) {
        if (encoded.endsWith("=")) {
            throw new IllegalArgumentException("padding is not allowed");
        }
        return Base64.getUrlDecoder().decode(encoded);
    }

    public String algorithm() {
        return Trees.text(header, "alg");
    }

    /** Empty if any key may have signed the token. */
    public String keyId() {
        return Trees.text(header, "kid");
    }

    /** Not to be trusted before {@link #isSignedBy}. */
    public ObjectNode claims() {
        return claims;
    }

    /** False also if the token needs extensions ({@code crit}), of which we know none. */
    public boolean isSignedBy(PublicKey key) {
        JsonNode critical = header.path("crit");
        if (header.hasNonNull("crit") && !(critical.isArray() && critical.isEmpty())) {
            return false;
        }
        try {
            JWSHeader known = new JWSHeader(JWSAlgorithm.parse(algorithm()));
            return new DefaultJWSVerifierFactory()
                    .createJWSVerifier(known, key)
                    .verify(known, signed, signature);
        } catch (JOSEException | IllegalArgumentException e) {
            // The algorithm is unknown, or doesn't fit the key.
            return false;
        }
    }
}
