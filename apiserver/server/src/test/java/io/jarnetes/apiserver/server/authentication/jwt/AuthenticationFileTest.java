package io.jarnetes.apiserver.server.authentication.jwt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected errors are kube-apiserver's, word for word where it has them. */
class AuthenticationFileTest {

    private static final String HEAD =
            "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n";
    private static final String ISSUER = "issuer: {url: \"https://x\", audiences: [a]}";

    private static String refusal(String text) {
        return String.valueOf(
                catchThrowable(() ->
                                AuthenticationFile.parse(
                                        text.getBytes(StandardCharsets.UTF_8),
                                        List.of("https://ours")))
                        .getMessage());
    }

    private static String jwt(String settings) {
        return refusal(HEAD + "jwt: [{" + settings + "}]");
    }

    @Test
    void unknownFieldsAndOtherKindsAreRejected() {
        assertThat(refusal(HEAD + "jwt: [{issuer: {url: \"http://x?a=b\", foo: 1}}]"))
                .isEqualTo("strict decoding error: unknown field \"jwt[0].issuer.foo\"");
        assertThat(refusal(HEAD + "jwt: [{issuer: {audiences: a}}]"))
                .isEqualTo(
                        "strict decoding error: jwt[0].issuer.audiences must be a list of"
                                + " strings");
        assertThat(refusal("kind: Pod\napiVersion: v1"))
                .startsWith("no kind \"Pod\" is registered for version \"v1\"");
    }

    @Test
    void anIssuersUrlIsReadAsGoReadsIt() {
        assertThat(jwt("issuer: {url: \"HTTPS://x/a b\"}")).doesNotContain("issuer.url");
        assertThat(jwt("issuer: {url: \"https://x:a\"}"))
                .contains("parse \"https://x:a\": invalid port \":a\" after host");
    }

    @Test
    void reportsAllErrorsTogether() {
        assertThat(jwt("issuer: {url: \"http://x?a=b\"}"))
                .isEqualTo(
                        "[jwt[0].issuer.url: Invalid value: \"http://x?a=b\": URL scheme must be"
                                + " https, jwt[0].issuer.url: Invalid value: \"http://x?a=b\": URL"
                                + " must not contain a query, jwt[0].issuer.audiences: Required"
                                + " value: at least one jwt[0].issuer.audiences is required,"
                                + " jwt[0].claimMappings.username: Required value: claim or"
                                + " expression is required]");
        assertThat(
                        jwt(
                                "issuer: {url: \"https://ours\", audiences: [a]}, claimMappings:"
                                        + " {username: {claim: sub}}"))
                .isEqualTo(
                        "[jwt[0].issuer.url: Invalid value: \"https://ours\": URL must not overlap"
                                + " with disallowed issuers: [https://ours],"
                                + " jwt[0].claimMappings.username.prefix: Required value: prefix is"
                                + " required when claim is set. It can be set to an empty string to"
                                + " disable prefixing]");
    }

    @Test
    void validationRulesMustReturnABoolean() {
        assertThat(
                        jwt(
                                ISSUER
                                        + ", claimMappings: {username: {expression: claims.sub}, groups:"
                                        + " {expression: claim.x}, uid: {expression: \"1\"}}, userValidationRules:"
                                        + " [{expression: \"user.foo == 'x'\"}, {expression: \"'a'\"}]"))
                .isEqualTo(
                        """
                        [jwt[0].claimMappings.groups.expression: Invalid value: "claim.x": \
                        compilation failed: ERROR: <input>:1:1: undeclared reference to 'claim' \
                        (in container '')
                         | claim.x
                         | ^, jwt[0].userValidationRules[0].expression: Invalid value: \
                        "user.foo == 'x'": compilation failed: ERROR: <input>:1:5: undefined field \
                        'foo'
                         | user.foo == 'x'
                         | ....^, jwt[0].userValidationRules[1].expression: Invalid value: "'a'": \
                        must evaluate to bool]\
                        """);
    }

    @Test
    void expressionsAreCompiled() {
        assertThat(jwt(ISSUER + ", claimMappings: {username: {expression: \"claim.x\"}}"))
                .startsWith(
                        "jwt[0].claimMappings.username.expression: Invalid value: \"claim.x\":"
                                + " compilation failed: ERROR: <input>:1:1: undeclared reference"
                                + " to 'claim'");
        assertThat(jwt(ISSUER + ", claimMappings: {username: {expression: \"claims.email\"}}"))
                .contains("claims.email_verified must be used in claimMappings.username");
        assertThat(
                        catchThrowable(() ->
                                AuthenticationFile.parse(
                                        (HEAD
                                                        + "jwt: [{"
                                                        + ISSUER
                                                        + ", claimMappings: {username:"
                                                        + " {expression: \"claims.email_verified ?"
                                                        + " claims.email : ''\"}}}]")
                                                .getBytes(StandardCharsets.UTF_8),
                                        List.of())))
                .isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "a_b/c, RFC 1123 subdomain",
        "a.b/c d, Invalid path",
        "a.b/C, must be lowercase",
        "x.k8s.io/c, reserved for Kubernetes",
        "c, domain-prefixed path"
    })
    void keysOfExtraAreRestricted(String key, String message) {
        assertThat(jwt(ISSUER + ", claimMappings: {extra: [{key: " + key + "}]}"))
                .contains(message);
    }
}
