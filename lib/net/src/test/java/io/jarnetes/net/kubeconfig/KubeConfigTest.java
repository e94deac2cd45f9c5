package io.jarnetes.net.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.KlogLog;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KubeConfigTest {
    private static final String SERVER =
            "server: 'https://127.0.0.1:1', insecure-skip-tls-verify: true";
    private static final String EXEC =
            "exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never, command: sh, ";

    @TempDir Path dir;
    private final ByteArrayOutputStream logged = new ByteArrayOutputStream();

    private KubeConfig load(String text) throws IOException {
        return KubeConfig.load(
                Files.writeString(dir.resolve("config"), text, StandardCharsets.UTF_16),
                new KlogLog(logged, false, 0, "test"));
    }

    private KubeConfig load(String cluster, String user) throws IOException {
        return load(
                """
                current-context: here
                contexts: [{name: there, context: {cluster: b}}, {name: here, context: {cluster: a, user: me}}]
                clusters: [{name: a, cluster: {%s}}]
                users: [{name: me, user: {%s}}]
                """
                        .formatted(cluster, user));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    token: t | [Authorization=Bearer t]
                    username: u, password: p | [Authorization=Basic dTpw]
                    as: a, as-uid: "7", as-groups: [g, h], as-user-extra: {k/l: [v]} | [Impersonate-User=a, Impersonate-Uid=7, Impersonate-Group=g, Impersonate-Group=h, Impersonate-Extra-k%2Fl=v]
                    """)
    void usersBecomeHeaders(String user, String headers) throws IOException {
        assertThat(load(SERVER, user).credentials().headers()).hasToString(headers);
        assertThat(load(SERVER, user).anonymous().credentials().headers()).isEmpty();
        assertThat(logged.size()).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    certificate-authority: ca | '' | with the insecure flag is not allowed
                    certificate-authority: ca, certificate-authority-data: eA== | '' | are both specified
                    proxy-url: "https://u:secret@proxy" | '' | https is not supported yet
                    '' | auth-provider: {name: oidc} | auth provider not supported
                    '' | as-groups: [g] | without impersonating a user
                    '' | as: [a] | users[0].user.as must be a string
                    '' | token: secret, username: u | more than one authentication method
                    '' | client-certificate: c | client-key must be specified for me
                    '' | client-key-data: secret! | is not base64
                    '' | exec: {} | command must be specified
                    '' | exec: {command: c, apiVersion: v9} | invalid apiVersion "v9"
                    '' | exec: {command: c, apiVersion: client.authentication.k8s.io/v1} | interactiveMode must be specified
                    """)
    void refusesWhatItCannotFollow(String cluster, String user, String message) {
        assertThatThrownBy(() -> load(SERVER + ", " + cluster, user))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    @Test
    void urlsAreReadAsGoReadsThem() throws IOException {
        KubeConfig config = load("server: 'HTTPS://a_b:1/c d', proxy-url: 'SOCKS5://u:p@w@e'", "");
        assertThat(config.server()).isEqualTo("https://a_b:1/c%20d");
        assertThat(config.proxy(URI.create(config.server()))).hasToString("socks5://u:p%40w@e");
    }

    @Test
    void namesMustExistOnce() throws IOException {
        assertThatThrownBy(() -> load("current-context: x"))
                .hasMessageEndingWith("current-context \"x\" is not in contexts");
        assertThatThrownBy(() -> load("users: [{name: a}, {name: a}]"))
                .hasMessageEndingWith("duplicate name \"a\" in users");
        assertThat(load("clusters: [{cluster: {server: 'localhost:1'}}]").server())
                .isEqualTo("http://localhost:1");
    }

    @Test
    void warnsOfUnknownFields() throws IOException {
        load(SERVER, "token-file: t");
        assertThat(logged.toString(UTF_8)).contains("unknown field", "users[0].user.token-file");
    }

    @Test
    void secretsDoNotLeaveTheMachineWithoutTls() throws IOException {
        assertThat(load("server: 'http://far.invalid'", "token: t").credentials().headers())
                .isEmpty();
        assertThat(logged.toString(UTF_8)).contains("without TLS");
    }

    @Test
    void followsTheTokenFile() throws Exception {
        Path token = Files.writeString(dir.resolve("token"), "one\r\n", StandardCharsets.UTF_16);
        Credentials credentials = load(SERVER, "token: old, tokenFile: token").credentials();
        assertThat(credentials.headers()).hasToString("[Authorization=Bearer one]");
        Files.writeString(token, "another\n");
        Eventually.until(
                "the new token", () -> credentials.headers().toString().contains("another"));
    }

    private Credentials plugin(String script) throws IOException {
        Path file = Files.writeString(dir.resolve("plugin"), script);
        return load(
                        SERVER,
                        EXEC
                                + "args: ['%s'], env: [{name: DIR, value: '%s'}], provideClusterInfo: true}"
                                        .formatted(file, dir))
                .credentials();
    }

    private void issue(String status) throws IOException {
        Files.writeString(
                dir.resolve("out"),
                "{apiVersion: client.authentication.k8s.io/v1, status: {" + status + "}}");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugin is a shell script")
    void aPluginRunsAgainAfterExpiryAndRefusal() throws IOException {
        Credentials credentials =
                plugin("cd \"$DIR\"; echo \"$KUBERNETES_EXEC_INFO\" >info; cat out");
        issue("token: a, expirationTimestamp: '1970-01-01T00:00:00Z'");
        assertThat(credentials.headers()).hasToString("[Authorization=Bearer a]");
        issue("token: b");
        assertThat(credentials.headers()).hasToString("[Authorization=Bearer b]");
        issue("token: c");
        credentials.answered(403);
        assertThat(credentials.headers()).hasToString("[Authorization=Bearer b]");
        credentials.answered(401);
        assertThat(credentials.headers()).hasToString("[Authorization=Bearer c]");
        assertThat(dir.resolve("info"))
                .content()
                .contains("\"server\":\"https://127.0.0.1:1\"", "\"interactive\":false");
    }

    @ParameterizedTest
    @CsvSource({
        "exit 3, failed with exit code 3",
        "exec yes, printed more than",
        "echo apiVersion: v9, plugin returned version v9",
        "cat \"$DIR/out\", a token or cert/key pair"
    })
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugin is a shell script")
    void aFailingPluginFailsTheRequest(String script, String message) throws IOException {
        issue("");
        assertThatThrownBy(plugin(script)::headers).hasMessageContaining(message);
    }
}
