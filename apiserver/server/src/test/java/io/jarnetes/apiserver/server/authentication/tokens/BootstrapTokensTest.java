package io.jarnetes.apiserver.server.authentication.tokens;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.admission.FakeListers;
import io.jarnetes.apiserver.server.authentication.UserInfo;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.node.ObjectNode;

class BootstrapTokensTest {

    private final FakeListers listers = new FakeListers();
    private final BootstrapTokens tokens =
            new BootstrapTokens(
                    listers, Clock.fixed(Instant.parse("2026-01-01T00:00:00Z"), ZoneOffset.UTC));

    private static String data(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private void secret(String expiration) {
        listers.add(
                "",
                "secrets",
                "{'metadata':{'name':'bootstrap-token-abcdef','namespace':'kube-system'},"
                        + "'type':'bootstrap.kubernetes.io/token','data':{'token-id':'%s',"
                                .formatted(data("abcdef"))
                        + "'token-secret':'%s','usage-bootstrap-authentication':'%s',"
                                .formatted(data("0123456789abcdef"), data("true"))
                        + "'expiration':'%s','auth-extra-groups':'%s'}}"
                                .formatted(data(expiration), data("system:bootstrappers:w")));
    }

    @Test
    void aValidTokenGetsItsGroups() {
        secret("2026-01-02T00:00:00Z");
        UserInfo user =
                tokens.authenticate("abcdef.0123456789abcdef", List.of()).orElseThrow().user();
        assertThat(user.name()).isEqualTo("system:bootstrap:abcdef");
        assertThat(user.groups()).containsExactly("system:bootstrappers", "system:bootstrappers:w");
    }

    @Test
    void invalidOrExpiredTokensAreIgnored() {
        secret("2025-12-31T00:00:00Z");
        assertThat(tokens.authenticate("abcdef.0123456789abcdef", List.of())).isEmpty();
        secret("2026-01-02T00:00:00Z");
        assertThat(tokens.authenticate("abcdef.0123456789abcdee", List.of())).isEmpty();
        assertThat(tokens.authenticate("nonsense", List.of())).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    /data | auth-extra-groups | system:bootstrappers:w,system:masters
                    /data | auth-extra-groups | system:bootstrappers:w,
                    /data | token-id | fedcba
                    /data | usage-bootstrap-authentication | True
                    /data | expiration | 2030-01-01t00:00:00z
                    /metadata | deletionTimestamp | 2030-01-01T00:00:00Z
                    '' | type | Opaque
                    """)
    void oneWrongFieldSpoilsTheSecret(String parent, String field, String value) {
        secret("");
        assertThat(tokens.authenticate("abcdef.0123456789abcdef", List.of())).isPresent();
        ObjectNode stored = listers.list("", "secrets", "").getFirst();
        ((ObjectNode) stored.at(parent)).put(field, parent.equals("/data") ? data(value) : value);
        assertThat(tokens.authenticate("abcdef.0123456789abcdef", List.of())).isEmpty();
    }
}
