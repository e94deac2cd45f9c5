package io.jarnetes.apiserver.server.authentication.jwt;

import com.nimbusds.jose.Header;
import com.nimbusds.jose.JOSEObject;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.util.Base64URL;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.client.UrlClient;
import io.jarnetes.text.GoQuote;
import java.text.ParseException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Checks whether a token comes from an issuer, is meant for this server, and is valid now. */
final class TokenVerifier {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    /** Tolerance for issuers whose clocks are ahead. */
    private static final Duration LEEWAY = Duration.ofMinutes(5);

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
            JwtSettings.Issuer issuer, List<String> algorithms, UrlClient fetcher, Clock clock) {
        this.audiences = issuer.audiences();
        this.algorithms = List.copyOf(algorithms);
        this.keys = new IssuerKeys(issuer, fetcher);
        this.clock = clock;
    }

    /**
     * The claims of a token.
     *
     * @throws AuthenticationException in upstream's words
     */
    ObjectNode verify(String token) throws AuthenticationException {
        String algorithm;
        JsonNode claims;
        try {
            Base64URL[] parts = JOSEObject.split(token);
            algorithm = Header.parse(parts[0]).getAlgorithm().getName();
            claims = MAPPER.readTree(parts[1].decodeToString());
        } catch (ParseException | JacksonException e) {
            throw refused("malformed jwt: " + e.getMessage());
        }
        checkAudience(claims);
        checkTimes(claims);
        if (!algorithms.contains(algorithm)) {
            throw refused(
                    "id token signed with unsupported algorithm, expected ["
                            + String.join(" ", algorithms.stream().map(GoQuote::of).toList())
                            + "] got "
                            + GoQuote.of(algorithm));
        }
        try {
            keys.verify(JWSObject.parse(token));
        } catch (ParseException e) {
            throw refused("malformed jwt: " + e.getMessage());
        }
        return (ObjectNode) claims;
    }

    private static AuthenticationException refused(String why) {
        return new AuthenticationException("oidc: verify token: oidc: " + why);
    }

    private void checkAudience(JsonNode claims) throws AuthenticationException {
        String one = Trees.text(claims, "aud");
        List<String> meant = one.isEmpty() ? Trees.texts(claims, "aud") : List.of(one);
        List<String> wanted = audiences.stream().sorted().toList();
        if (meant.stream().noneMatch(wanted::contains)) {
            String expected =
                    wanted.size() == 1
                            ? "audience " + GoQuote.of(wanted.getFirst())
                            : "audience in " + GoQuote.list(wanted);
            throw refused("expected " + expected + " got " + GoQuote.list(meant));
        }
    }

    private void checkTimes(JsonNode claims) throws AuthenticationException {
        Instant now = clock.instant();
        Instant end = Instant.ofEpochSecond(seconds(claims, "exp"));
        if (!end.isAfter(now)) {
            throw refused("token is expired (Token Expiry: " + goTime(end) + ")");
        }
        Instant start = Instant.ofEpochSecond(seconds(claims, "nbf"));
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

    private static long seconds(JsonNode claims, String name) throws AuthenticationException {
        long seconds = Trees.number(claims, 0, name);
        if (Math.abs(seconds) > Instant.MAX.getEpochSecond()) {
            throw refused("the claim " + name + " is not a valid time");
        }
        return seconds;
    }
}
