package io.jarnetes.apiserver.server.authorization.modes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.base.log.Log;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AbacPoliciesTest {

    private static final String LINE =
            "{\"apiVersion\":\"abac.authorization.kubernetes.io/v1beta1\",\"kind\":\"Policy\","
                    + "\"spec\":{%s}}\n";
    private static final String KNOWN = UserInfo.GROUP_AUTHENTICATED;

    @TempDir Path dir;
    private AbacPolicies policies;

    @BeforeEach
    void read() throws IOException {
        policies =
                AbacPolicies.read(
                        Files.writeString(
                                dir.resolve("policy"),
                                "# who may what\n\n"
                                        + LINE.formatted(
                                                "\"user\":\"ann\",\"namespace\":\"*\",\"resource\":\"*\",\"apiGroup\":\"*\"")
                                        + LINE.formatted(
                                                "\"group\":\"ops\",\"namespace\":\"a\",\"resource\":\"pods\",\"readonly\":true")
                                        + LINE.formatted(
                                                "\"user\":\"*\",\"nonResourcePath\":\"/version*\"")
                                        + "{\"user\":\"old\"}\n",
                                StandardCharsets.UTF_16),
                        Log.none());
    }

    private boolean may(String user, String group, String verb, String resource, String namespace) {
        return policies.authorize(
                        Attributes.resource(
                                new UserInfo(user, List.of(group, KNOWN)),
                                verb,
                                "",
                                "v1",
                                resource,
                                "",
                                namespace,
                                ""))
                .allowed();
    }

    private boolean path(UserInfo user, String path) {
        return policies.authorize(Attributes.path(user, "get", path)).allowed();
    }

    @Test
    void oneMatchingLineIsEnough() {
        assertThat(may("ann", "x", "create", "secrets", "b")).isTrue();
        assertThat(may("bob", "ops", "get", "pods", "a")).isTrue();
        assertThat(may("bob", "ops", "create", "pods", "a")).isFalse();
        assertThat(may("bob", "ops", "get", "pods", "b")).isFalse();
        assertThat(may("bob", "x", "get", "pods", "a")).isFalse();
        assertThat(may("old", "x", "delete", "nodes", "")).isTrue();
    }

    @Test
    void theWildcardUserMatchesAllAuthenticatedUsers() {
        assertThat(path(new UserInfo("bob", List.of(KNOWN)), "/version/")).isTrue();
        assertThat(path(UserInfo.anonymous(), "/version/")).isFalse();
        assertThat(path(new UserInfo("bob", List.of(KNOWN)), "/metrics")).isFalse();
        assertThat(path(new UserInfo("old", List.of(KNOWN)), "/metrics")).isTrue();
    }

    @Test
    void errorsNameTheLine() throws IOException {
        Path file = Files.writeString(dir.resolve("wrong"), "{\"user\":\"a\"}\n{\"kind\":\"Pod\"}");
        assertThatThrownBy(() -> AbacPolicies.read(file, Log.none()))
                .hasMessage(
                        "error reading policy file "
                                + file
                                + ", line 2: {\"kind\":\"Pod\"}: expected kind Policy of"
                                + " abac.authorization.kubernetes.io/v1beta1");
    }

    @Test
    void aQuotedReadonlyIsNotTakenForFalse() throws IOException {
        Path file =
                Files.writeString(dir.resolve("quoted"), LINE.formatted("\"readonly\":\"true\""));
        assertThatThrownBy(() -> AbacPolicies.read(file, Log.none()))
                .hasMessageEndingWith("spec.readonly must be true or false");
    }
}
