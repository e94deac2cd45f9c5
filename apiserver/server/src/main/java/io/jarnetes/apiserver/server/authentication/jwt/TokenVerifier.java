package io.jarnetes.apiserver.server.authentication.jwt;

import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UnverifiedToken;
import io.jarnetes.text.GoQuote;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.node.ObjectNode;

/** Checks whether a token comes from an issuer, is meant for this server, and is valid now. */
final class TokenVerifier {

    /** Tolerance for issuers whose clocks are ahead. */
    private static final Duration LEEWAY = Duration.ofMinutes(1);

    private static final DateTimeFormatter GO_TIME =
            new DateTimeFormatterBuilder()
                    .append(DateTimeFormatter.ISO_LOCAL_DATE)
                    .appendLiteral(' ')
                    .appendPattern("HH:mm:ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .toFormatter(Locale.ROOT);

    private final List<String> audiences;
    private final List<String> algorithms;
    private final IssuerKeys keys;
    private final Clock clock;

    /**
     * @param algorithms with which tokens may be signed, such as RS256
     */
    TokenVerifier(
            JwtSettings.Issuer issuer, List<String> algorithms, IssuerKeys keys, Clock clock) {
        this.audiences = issuer.audiences();
        this.algorithms = List.copyOf(algorithms);
        this.keys = keys;
        this.clock = clock;
    }

    /**
     * The claims of a token.
     *
     * @throws AuthenticationException in upstream's words
     */
    ObjectNode verify(String token) throws AuthenticationException {
        UnverifiedToken parsed =
                UnverifiedToken.parse(token).orElseThrow(() -> refused("malformed jwt"));
        String algorithm = parsed.algorithm();
        if (!algorithms.contains(algorithm)) {
            throw refused(
                    "id token signed with unsupported algorithm, expected ["
                            + String.join(" ", algorithms.stream().map(GoQuote::of).toList())
                            + "] got "
                            + GoQuote.of(algorithm));
        }
        keys.verify(parsed);
        StandardClaims claims = new StandardClaims(parsed.claims());
        checkAudience(claims.audiences());
        checkTimes(claims.notBefore(), claims.expiry());
        return parsed.claims();
    }

    static AuthenticationException refused(String why) {
        return new AuthenticationException("oidc: verify token: oidc: " + why);
    }

    private void checkAudience(List<String> meant) throws AuthenticationException {
        List<String> wanted = audiences.stream().sorted().toList();
        if (meant.stream().noneMatch(wanted::contains)) {
            String expected =
                    wanted.size() == 1
                            ? "audience " + GoQuote.of(wanted.getFirst())
                            : "audience in " + GoQuote.list(wanted);
            throw refused("expected " + expected + " got " + GoQuote.list(meant));
        }
    }

    private void checkTimes(Instant start, Instant end) throws AuthenticationException {
        Instant now = clock.instant();
        if (end.isBefore(now)) {
            throw refused("token is expired (Token Expiry: " + goTime(end) + ")");
        }

        if (now.plus(LEEWAY).isBefore(start)) {
            throw refused(
                    "current time "
                            + goTime(now)
                            + " before the nbf (not before) time: "
                            + goTime(start));
        }
    }

    /** Formats a time as Go prints it. */
    private static String goTime(Instant time) {
        return GO_TIME.format(time.atOffset(ZoneOffset.UTC)) + " +0000 UTC";
    }
}
