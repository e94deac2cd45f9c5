package io.jarnetes.apiserver.server.authentication.serviceaccounts;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.TokenAuthenticator;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import tools.jackson.databind.JsonNode;

/**
 * Service-account tokens: the bound ones of TokenRequest known by their issuer, and the old ones
 * kept in Secrets ({@code iss} {@code kubernetes/serviceaccount}).
 */
public final class ServiceAccountTokens implements TokenAuthenticator {

    static final String LEGACY_ISSUER = "kubernetes/serviceaccount";

    private final List<String> issuers;
    private final ServiceAccountKeys keys;
    private final List<String> ownAudiences;
    private final ServiceAccountValidator validator;
    private final VerifiedTokens verified;

    /**
     * @param issuers accepted values of {@code iss}
     * @param ownAudiences {@code --api-audiences}
     */
    public ServiceAccountTokens(
            List<String> issuers,
            ServiceAccountKeys keys,
            List<String> ownAudiences,
            ServiceAccountValidator validator) {
        this(issuers, keys, ownAudiences, validator, System::nanoTime);
    }

    /**
     * @param nanoTime measures how long a verified signature is remembered
     */
    ServiceAccountTokens(
            List<String> issuers,
            ServiceAccountKeys keys,
            List<String> ownAudiences,
            ServiceAccountValidator validator,
            LongSupplier nanoTime) {
        this.issuers = List.copyOf(issuers);
        this.keys = keys;
        this.ownAudiences = List.copyOf(ownAudiences);
        this.validator = validator;
        this.verified = new VerifiedTokens(nanoTime);
    }

    @Override
    public Optional<Authentication> authenticate(String token, List<String> audiences)
            throws AuthenticationException {
        JsonNode claims = verified.claims(token);
        String issuer = claims == null ? UnverifiedToken.issuer(token) : Trees.text(claims, "iss");
        boolean legacy = issuer.equals(LEGACY_ISSUER);
        if (!legacy && !issuers.contains(issuer)) {
            return Optional.empty();
        }
        if (claims == null) {
            claims = verify(token);
            verified.add(token, claims);
        }
        List<String> meant = audience(claims);
        List<String> asked = audiences.isEmpty() ? ownAudiences : audiences;
        List<String> shared = new ArrayList<>(meant);
        shared.retainAll(asked);
        if (shared.isEmpty()) {
            throw new AuthenticationException(
                    "token audiences "
                            + GoQuote.list(meant)
                            + " is invalid for the target audiences "
                            + GoQuote.list(asked));
        }
        UserInfo user = legacy ? validator.legacy(claims, token) : validator.bound(claims);
        return Optional.of(new Authentication(user, shared));
    }

    private JsonNode verify(String token) throws AuthenticationException {
        UnverifiedToken parsed =
                UnverifiedToken.parse(token)
                        .orElseThrow(() -> new AuthenticationException("the token can't be read"));
        List<PublicKey> candidates = keys.candidates(parsed.keyId());
        if (candidates.isEmpty()) {
            throw new AuthenticationException("invalid signature, no keys found");
        }
        for (PublicKey key : candidates) {
            // The key decides the algorithm, never the token's header.
            if (parsed.algorithm().equals(ServiceAccountKeys.algorithm(key).getName())
                    && parsed.isSignedBy(key)) {
                return parsed.claims();
            }
        }
        throw new AuthenticationException("invalid signature");
    }

    private List<String> audience(JsonNode claims) {
        String one = Trees.text(claims, "aud");
        List<String> many = one.isEmpty() ? Trees.texts(claims, "aud") : List.of(one);
        return many.isEmpty() ? ownAudiences : many;
    }
}
