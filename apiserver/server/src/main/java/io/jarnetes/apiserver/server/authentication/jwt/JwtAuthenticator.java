package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.net.client.UrlClient;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Authenticates the tokens of one issuer. */
final class JwtAuthenticator implements AutoCloseable {

    private final String issuer;
    private final UrlClient fetcher;
    private final IssuerKeys keys;
    private final TokenVerifier verifier;
    private final DistributedClaims elsewhere;
    private final ClaimMapper mapper;

    /**
     * @param algorithms with which tokens may be signed, such as RS256
     */
    JwtAuthenticator(AuthenticationFile.Checked checked, List<String> algorithms, Clock clock) {
        JwtSettings settings = checked.settings();

        this.issuer = settings.issuer().url();
        this.fetcher = IssuerKeys.fetcher(settings.issuer());
        this.keys = new IssuerKeys(settings.issuer(), fetcher);
        this.verifier = new TokenVerifier(settings.issuer(), algorithms, keys, clock);
        this.elsewhere =
                new DistributedClaims(
                        settings.groups().claim(),
                        fetcher,
                        url -> {
                            JwtSettings.Issuer other = settings.issuer().at(url);
                            return new TokenVerifier(
                                    other, algorithms, new IssuerKeys(other, fetcher), clock);
                        });
        this.mapper = new ClaimMapper(settings, checked.expressions());
    }

    /** Keeps known keys across a reload, since the issuer may be down just then. */
    void inherit(JwtAuthenticator earlier) {
        keys.inherit(earlier.keys);
    }

    /** Empty if another issuer made the token. */
    Optional<Authentication> authenticate(String token) throws AuthenticationException {
        String named = UnverifiedToken.issuer(token);
        // Google's tokens name their issuer with or without https://.
        boolean google =
                named.equals("accounts.google.com") && issuer.equals("https://accounts.google.com");
        if (named.isEmpty() || (!named.equals(issuer) && !google)) {
            return Optional.empty();
        }
        ObjectNode claims = verifier.verify(token);
        elsewhere.addTo(claims);
        return Optional.of(new Authentication(mapper.user(claims)));
    }

    @Override
    public void close() {
        fetcher.close();
    }
}
