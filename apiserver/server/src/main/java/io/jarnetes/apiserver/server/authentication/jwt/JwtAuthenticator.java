package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.Authentication;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.text.pem.Pem;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** Authenticates the tokens of one issuer. */
final class JwtAuthenticator implements AutoCloseable {

    private final String issuer;
    private final UrlClient fetcher;
    private final TokenVerifier verifier;
    private final DistributedClaims elsewhere;
    private final ClaimMapper mapper;

    /**
     * @param algorithms with which tokens may be signed, such as RS256
     */
    JwtAuthenticator(AuthenticationFile.Checked checked, List<String> algorithms, Clock clock) {
        JwtSettings settings = checked.settings();
        String authorities = settings.issuer().authorities();
        this.issuer = settings.issuer().url();
        this.fetcher =
                new UrlClient(
                        authorities.isEmpty()
                                ? null
                                : Pem.certificates(authorities, "certificateAuthority"));
        this.verifier = new TokenVerifier(settings.issuer(), algorithms, fetcher, clock);
        this.elsewhere =
                new DistributedClaims(
                        settings.groups().claim(),
                        fetcher,
                        url ->
                                new TokenVerifier(
                                        settings.issuer().at(url), algorithms, fetcher, clock));
        this.mapper = new ClaimMapper(settings, checked.expressions());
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
