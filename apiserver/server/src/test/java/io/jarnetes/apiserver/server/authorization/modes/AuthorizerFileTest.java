package io.jarnetes.apiserver.server.authorization.modes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The expected errors are kube-apiserver's, word for word. */
class AuthorizerFileTest {

    private static final String HEAD =
            "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthorizationConfiguration\n";

    @TempDir Path dir;

    private static AuthorizerFile parse(String authorizers) {
        return AuthorizerFile.parse(
                (HEAD + "authorizers: " + authorizers).getBytes(StandardCharsets.UTF_8));
    }

    private static String refusal(String authorizers) {
        return String.valueOf(catchThrowable(() -> parse(authorizers)).getMessage());
    }

    @Test
    void reportsAllErrorsTogether() {
        assertThat(
                        refusal(
                                "[{type: Webhook, name: w, webhook: {matchConditions: [{expression:"
                                        + " \"x.y\"}]}}, {type: RBAC}]"))
                .startsWith(
                        "[authorizers[0].timeout: Required value,"
                                + " authorizers[0].subjectAccessReviewVersion: Required value,"
                                + " authorizers[0].matchConditionSubjectAccessReviewVersion:"
                                + " Required value: required if match conditions are specified,"
                                + " authorizers[0].failurePolicy: Required value,"
                                + " authorizers[0].connectionInfo.type: Required value,"
                                + " authorizers[0].matchConditions[0].expression: Invalid value:"
                                + " \"x.y\": compilation failed: ERROR: <input>:1:1: undeclared"
                                + " reference to 'x'")
                .endsWith(", authorizers[1].name: Required value]");
        assertThat(refusal("[]"))
                .isEqualTo(
                        "authorizers: Required value: at least one authorization mode must be"
                                + " defined");
        assertThat(refusal("[{type: RBAC, name: a}, {type: RBAC, name: b}]"))
                .isEqualTo("authorizers[1].type: Duplicate value: \"RBAC\"");
        assertThat(refusal("[{type: X, name: a}]"))
                .isEqualTo(
                        "authorizers[0].type: Unsupported value: \"X\": supported values: \"ABAC\","
                                + " \"AlwaysAllow\", \"AlwaysDeny\", \"Node\", \"RBAC\","
                                + " \"Webhook\"");
    }

    @Test
    void validatesMatchConditions() {
        assertThat(
                        refusal(
                                "[{type: Webhook, name: w, webhook: {matchConditions: [{expression:"
                                        + " request.foo}, {expression: \"'a'\"}]}}]"))
                .endsWith(
                        "authorizers[0].matchConditions[0].expression: Invalid value:"
                                + " \"request.foo\": compilation failed: ERROR: <input>:1:8:"
                                + " undefined field 'foo'\n | request.foo\n | .......^,"
                                + " authorizers[0].matchConditions[1].expression: Invalid value:"
                                + " \"'a'\": must evaluate to bool but got string]");
    }

    @Test
    void keepsTheOrderOfTheFile() throws IOException {
        Path file = Files.writeString(dir.resolve("hook"), "");
        String webhook =
                "{type: Webhook, name: %s, webhook: {timeout: 3s, subjectAccessReviewVersion: v1,"
                        + " failurePolicy: Deny, connectionInfo: {type: KubeConfigFile,"
                        + " kubeConfigFile: "
                        + file
                        + "}}}";
        AuthorizerFile parsed =
                parse(
                        "["
                                + webhook.formatted("a")
                                + ", {type: Node, name: node}, "
                                + webhook.formatted("b")
                                + "]");
        assertThat(parsed.authorizers())
                .extracting(AuthorizerFile.Entry::name)
                .containsExactly("a", "node", "b");
        assertThat(parsed.lastingTypes()).containsExactly("Node");
    }

    @Test
    void aReloadChangesOnlyWebhooks() {
        AuthorizerFile rbac = parse("[{type: RBAC, name: a}]");
        assertThatThrownBy(() -> rbac.checkSuccessor(parse("[{type: AlwaysAllow, name: a}]")))
                .hasMessageEndingWith("must stay RBAC");
    }
}
