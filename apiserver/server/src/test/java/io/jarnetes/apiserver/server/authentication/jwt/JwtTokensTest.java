package io.jarnetes.apiserver.server.authentication.jwt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import io.jarnetes.apiserver.server.authentication.AuthenticationException;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.net.client.UrlClient;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how tokens of an issuer are mapped to users. */
class JwtTokensTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String TIMES =
            "\"exp\":" + NOW.plusSeconds(60).getEpochSecond() + ",\"aud\":[\"kube\",\"x\"]";

    private final TestIssuer issuer = new TestIssuer();

    @AfterEach
    void close() {
        issuer.close();
    }

    private AuthenticationFile file(String more) {
        String text =
                """
                apiVersion: apiserver.config.k8s.io/v1
                kind: AuthenticationConfiguration
                jwt:
                - issuer:
                    url: %s
                    audiences: [kube]
                    certificateAuthority: |
                      %s
                %s
                """
                        .formatted(
                                issuer.url(),
                                issuer.certificate().strip().replace("\n", "\n      "),
                                more.indent(2).stripTrailing());
        return AuthenticationFile.parse(text.getBytes(UTF_8), List.of());
    }

    private static JwtTokens tokens(AuthenticationFile file) {
        return new JwtTokens(() -> file, JwtTokens.ALGORITHMS, Clock.fixed(NOW, ZoneOffset.UTC));
    }

    private static String ask(JwtTokens tokens, String token) {
        try {
            return tokens.authenticate(token, List.of())
                    .map(found -> text(found.user()))
                    .orElse("nobody");
        } catch (AuthenticationException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String text(UserInfo user) {
        return user.name() + "/" + user.uid() + user.groups() + user.extra();
    }

    private String ask(String settings, String claims) {
        try (JwtTokens tokens = tokens(file(settings))) {
            return ask(tokens, issuer.token(TIMES + "," + claims));
        }
    }

    private static final String PLAIN =
            """
            claimMappings:
              username: {claim: sub, prefix: "o:"}
              groups: {claim: groups, prefix: "g:"}
              uid: {claim: id}
            claimValidationRules: [{claim: hd, requiredValue: example.com}]
            """;

    @Test
    void claimsAreMapped() {
        String claims = "\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"";
        assertThat(ask(PLAIN, claims + ",\"groups\":[\"a\",\"b\"]"))
                .isEqualTo("o:ann/7[g:a, g:b]{}");
        assertThat(ask(PLAIN, claims + ",\"groups\":\"a\"")).isEqualTo("o:ann/7[g:a]{}");
        assertThat(ask(PLAIN, claims)).isEqualTo("o:ann/7[]{}");
        assertThat(ask(PLAIN, claims + ",\"jti\":\"a-b\""))
                .isEqualTo("o:ann/7[]{authentication.kubernetes.io/credential-id=[JTI=a-b]}");
    }

    @Test
    void readsGroupsFromDistributedClaims() {
        String names = "\"_claim_names\":{\"groups\":\"g\"}";
        String place =
                "\"_claim_sources\":{\"g\":{\"endpoint\":\"%s/groups\",\"access_token\":\"access\"}}"
                        .formatted(issuer.url());
        String claims = "\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"," + names;
        issuer.groups(issuer.token(TIMES + ",\"groups\":[\"a\",\"b\"]"));
        assertThat(ask(PLAIN, claims + "," + place)).isEqualTo("o:ann/7[g:a, g:b]{}");
        assertThat(ask(PLAIN, claims)).isEqualTo("oidc: verify token: oidc: source does not exist");
        issuer.groups(issuer.token("\"aud\":\"y\",\"exp\":9999999999"));
        assertThat(ask(PLAIN, claims + "," + place))
                .isEqualTo(
                        "oidc: could not expand distributed claims: verify distributed claim token:"
                                + " oidc: verify token: oidc: expected audience \"kube\" got"
                                + " [\"y\"]");
    }

    @Test
    void invalidTokensGetUpstreamsErrors() {
        assertThat(ask(PLAIN, "\"id\":\"7\""))
                .isEqualTo("oidc: parse username claims \"sub\": claim not present");
        assertThat(ask(PLAIN, "\"sub\":\"ann\",\"id\":\"7\""))
                .isEqualTo("oidc: required claim hd not present in ID token");
        assertThat(ask(PLAIN, "\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"x\""))
                .isEqualTo(
                        "oidc: required claim hd value does not match. Got = x, want ="
                                + " example.com");
        String email = "claimMappings: {username: {claim: email, prefix: \"\"}}";
        assertThat(ask(email, "\"email\":\"a@b\",\"email_verified\":false"))
                .isEqualTo("oidc: email not verified");
    }

    @Test
    void expressionsMapAndValidateClaims() {
        String settings =
                """
                claimMappings:
                  username: {expression: "claims.sub + '@' + claims.org"}
                  groups: {expression: "claims.roles.map(r, 'r-' + r)"}
                  uid: {expression: "claims.id"}
                  extra:
                  - {key: example.com/org, valueExpression: "claims.org"}
                  - {key: example.com/none, valueExpression: "''"}
                claimValidationRules:
                - {expression: "claims.exp - claims.iat <= 3600", message: too long}
                userValidationRules:
                - {expression: "!user.username.startsWith('system:')", message: reserved}
                """;
        String claims = "\"org\":\"o\",\"roles\":[\"a\"],\"id\":\"7\"";
        long start = NOW.getEpochSecond();
        assertThat(ask(settings, claims + ",\"sub\":\"ann\",\"iat\":" + start))
                .isEqualTo("ann@o/7[r-a]{example.com/org=[o]}");
        assertThat(ask(settings, claims + ",\"sub\":\"ann\",\"iat\":0"))
                .isEqualTo(
                        "oidc: error evaluating claim validation expression: validation expression"
                                + " 'claims.exp - claims.iat <= 3600' failed: too long");
        assertThat(ask(settings, claims + ",\"sub\":\"system:x\",\"iat\":" + start))
                .endsWith("'!user.username.startsWith('system:')' failed: reserved");
    }

    @Test
    void checksAudienceAndExpiry() {
        try (JwtTokens tokens = tokens(file(PLAIN))) {
            assertThat(ask(tokens, issuer.token("\"aud\":\"y\",\"exp\":9999999999")))
                    .isEqualTo("oidc: verify token: oidc: expected audience \"kube\" got [\"y\"]");
            assertThat(ask(tokens, issuer.token("\"aud\":\"kube\",\"exp\":1")))
                    .isEqualTo(
                            "oidc: verify token: oidc: token is expired (Token Expiry:"
                                    + " 1970-01-01 00:00:01 +0000 UTC)");
            String signed = issuer.token(TIMES + ",\"sub\":\"ann\"");
            String other = issuer.token(TIMES + ",\"sub\":\"eve\"");
            String forged =
                    other.substring(0, other.lastIndexOf('.'))
                            + signed.substring(signed.lastIndexOf('.'));
            assertThat(ask(tokens, forged)).contains("failed to verify signature");
            String head = "{\"alg\":\"none\"}";
            String unsigned =
                    Base64.getUrlEncoder().withoutPadding().encodeToString(head.getBytes(UTF_8))
                            + signed.substring(signed.indexOf('.'), signed.lastIndexOf('.') + 1);
            assertThat(ask(tokens, unsigned))
                    .isEqualTo(
                            "oidc: verify token: oidc: id token signed with unsupported algorithm,"
                                    + " expected [\"ES256\" \"ES384\" \"ES512\" \"PS256\" \"PS384\""
                                    + " \"PS512\" \"RS256\" \"RS384\" \"RS512\"] got \"none\"");
            assertThat(ask(tokens, "no.jwt.atall")).isEqualTo("nobody");
        }
    }

    @Test
    void fetchesKeysAgainOnlyForAnUnknownKeyId() throws InterruptedException {
        String claims = TIMES + ",\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"";
        try (JwtTokens tokens = tokens(file(PLAIN))) {
            assertThat(ask(tokens, issuer.token(claims))).startsWith("o:ann");
            assertThat(ask(tokens, issuer.token(claims))).startsWith("o:ann");
            assertThat(issuer.fetches()).isEqualTo(1);
            issuer.changeKey("2");
            String token = issuer.token(claims);
            io.jarnetes.tests.support.Eventually.until(
                    "the new key", () -> ask(tokens, token).startsWith("o:ann"));
            assertThat(issuer.fetches()).isEqualTo(2);
        }
    }

    @Test
    void followsConfigurationChanges() {
        String claims = TIMES + ",\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"";
        AtomicReference<AuthenticationFile> file = new AtomicReference<>(file(PLAIN));
        try (JwtTokens tokens =
                new JwtTokens(file::get, JwtTokens.ALGORITHMS, Clock.fixed(NOW, ZoneOffset.UTC))) {
            assertThat(ask(tokens, issuer.token(claims))).startsWith("o:ann");
            issuer.close();
            file.set(file(PLAIN.replace("o:", "p:")));
            assertThat(ask(tokens, issuer.token(claims))).startsWith("p:ann");
        }
    }

    @Test
    void supportsASeparateDiscoveryUrl() {
        AuthenticationFile file = file(PLAIN);
        JwtSettings known = file.issuers().getFirst().settings();
        JwtSettings.Issuer where = known.issuer();
        JwtSettings moved =
                new JwtSettings(
                        new JwtSettings.Issuer(
                                where.url(),
                                where.url() + "/elsewhere",
                                where.authorities(),
                                where.audiences(),
                                "",
                                ""),
                        known.claimRules(),
                        known.username(),
                        known.groups(),
                        known.uid(),
                        known.extra(),
                        known.userRules());
        try (JwtTokens tokens = tokens(AuthenticationFile.check(List.of(moved), null, List.of()))) {
            String claims = TIMES + ",\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"";
            assertThat(ask(tokens, issuer.token(claims))).startsWith("o:ann");
        }
    }

    @Test
    void reportsAnUnreachableIssuer() {
        try (JwtTokens tokens = tokens(file(PLAIN))) {
            String token = issuer.token(TIMES + ",\"sub\":\"ann\"");
            issuer.close();
            assertThat(ask(tokens, token))
                    .startsWith("oidc: authenticator not initialized: Get \"https://127.0.0.1:")
                    .contains("connection refused");
        }
    }

    @Test
    void claimsAreReadAsGoReadsThem() {
        String cases =
                """
                "exp":1767225700.5 | ann/
                "exp":"1767225700" | ann/
                "exp":1.8e9 | ann/
                "exp":9000000000000000000 | ann/
                "exp":1e400 | exp must be a number
                "exp":null | exp must be a number
                "nbf":null | ann/
                "nbf":1767225660 | ann/
                "nbf":1767225661 | before the nbf
                "nbf":"1767229999" | before the nbf
                "NBF":1767229999.5 | before the nbf
                "nbf":true | nbf must be a number
                "iat":"today" | iat must be a number
                "aud":["kube",1] | aud must be a string or a list
                "sub":7 | sub must be a string
                "a.b":"" | empty username via CEL expression is not allowed
                "a.b":7 | must return a string
                "groups":["a",1] | parse groups claim
                "_claim_names":{"x":""} | failed to obtain source
                "iss":"https://other" | nobody
                """;
        try (JwtTokens tokens =
                tokens(
                        file(
                                "claimMappings: {username: {expression: claims.a__dot__b}, groups: {claim: groups, prefix: ''}}"))) {
            cases.lines()
                    .map(line -> line.split(" \\| "))
                    .forEach(each ->
                            assertThat(
                                            ask(
                                                    tokens,
                                                    issuer.token(
                                                            TIMES + ",\"a.b\":\"ann\"," + each[0])))
                                    .as(each[0])
                                    .contains(each[1]));
            assertThat(ask(tokens, issuer.token("\"aud\":\"kube\""))).contains("token is expired");
        }
    }

    @Test
    void onlyTheExactTokenWithoutExtensionsIsValid() {
        String claims = TIMES + ",\"sub\":\"ann\",\"id\":\"7\",\"hd\":\"example.com\"";
        try (JwtTokens tokens = tokens(file(PLAIN))) {
            for (String stray : List.of("!", "==", ".x")) {
                assertThat(ask(tokens, issuer.token(claims) + stray)).isEqualTo("nobody");
            }
            JWSHeader.Builder header =
                    new JWSHeader.Builder(JWSAlgorithm.ES256).criticalParams(Set.of("x"));
            assertThat(ask(tokens, issuer.token(header, claims))).contains("failed to verify");
        }
    }

    @Test
    void aReloadNeedsNewIssuersToRespondAndTheSameAnonymousPaths() {
        AuthenticationFile none = new AuthenticationFile(List.of(), null);
        none.checkSuccessor(file(PLAIN));
        JwtSettings.Issuer renamed =
                file(PLAIN).issuers().getFirst().settings().issuer().at(issuer.url() + "/");
        try (UrlClient fetcher = IssuerKeys.fetcher(renamed)) {
            assertThatThrownBy(new IssuerKeys(renamed, fetcher)::discover)
                    .hasMessageContaining("issuer did not match");
        }
        issuer.close();
        file(PLAIN).checkSuccessor(file(PLAIN));
        assertThatThrownBy(() -> none.checkSuccessor(file(PLAIN)))
                .hasMessageContaining("is not healthy");
        AuthenticationFile open =
                new AuthenticationFile(
                        List.of(), new AuthenticationFile.Anonymous(true, List.of()));
        assertThatThrownBy(() -> none.checkSuccessor(open))
                .hasMessage("anonymous: Forbidden: changed from initial configuration file");
    }
}
