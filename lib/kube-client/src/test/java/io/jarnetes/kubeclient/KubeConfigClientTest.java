package io.jarnetes.kubeclient;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.text.pem.Pem;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.node.ObjectNode;

/** A client follows its kubeconfig all the way to a server with TLS. */
@Timeout(120)
class KubeConfigClientTest {
    private final Tls.Identity made = TestCertificate.identity(List.of("kubernetes", "localhost"));

    @TempDir Path dir;
    @AutoClose private @Nullable WebServer server;

    private int serve(ClientAuth auth) throws Exception {
        Files.writeString(
                dir.resolve("ca.crt"),
                Pem.text("CERTIFICATE", made.chain().getLast().getEncoded()));
        SslContext tls = Tls.server(made, List.of(made.chain().getLast()), auth, "http/1.1");
        server =
                new WebServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        () -> tls,
                        Thread::startVirtualThread,
                        (request, response) ->
                                response.sendText(
                                        200, "text/plain", request.path() + request.headers()),
                        Log.none());
        return server.port();
    }

    private KubeConfig load(int port, String cluster, String user) throws IOException {
        String text =
                "{clusters: [{cluster: {server: 'https://127.0.0.1:%d/', certificate-authority: ca.crt, %s}}], users: [{user: {%s}}]}";
        return KubeConfig.load(
                Files.writeString(dir.resolve("config"), text.formatted(port, cluster, user)));
    }

    private static String ask(KubeConfig config) throws IOException {
        try (ApiClient client = ApiClient.connect(config, "test")) {
            return client.text("/x");
        }
    }

    @Test
    void theCertificateMustHaveTheGivenName() throws Exception {
        int port = serve(ClientAuth.NONE);
        assertThat(ask(load(port, "tls-server-name: kubernetes", "as: a, as-groups: [g, h]")))
                .startsWith("/x[")
                .contains("User=a", "Group=g", "Group=h");
        assertThatThrownBy(() -> ask(load(port, "tls-server-name: other", "")))
                .hasMessageContaining("not other");
    }

    @Test
    void aPodUsesItsServiceAccount() throws Exception {
        Map<String, String> env =
                Map.of(
                        "KUBERNETES_SERVICE_HOST",
                        "localhost",
                        "KUBERNETES_SERVICE_PORT",
                        "" + serve(ClientAuth.NONE));
        assertThat(KubeConfig.inCluster(env, dir)).isEmpty();
        Files.writeString(dir.resolve("token"), "mounted");
        assertThat(KubeConfig.inCluster(Map.of(), dir)).isEmpty();
        assertThat(ask(KubeConfig.inCluster(env, dir).orElseThrow())).contains("Bearer mounted");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugin is a program of Unix")
    void aPluginMayIssueACertificate() throws Exception {
        String version = "client.authentication.k8s.io/v1beta1";
        ObjectNode status =
                Json.of(
                        "clientCertificateData",
                        Pem.text("CERTIFICATE", made.chain().getFirst().getEncoded()),
                        "clientKeyData",
                        Pem.text("PRIVATE KEY", made.key().getEncoded()));
        Path out =
                Files.write(
                        dir.resolve("out"),
                        Json.bytes(Json.of("apiVersion", version, "status", status)));
        String user = "exec: {apiVersion: %s, command: cat, args: ['%s']}".formatted(version, out);
        assertThat(ask(load(serve(ClientAuth.REQUIRE), "tls-server-name: kubernetes", user)))
                .startsWith("/x[");
    }

    @Test
    void aKeyWithoutACertificateIsNotUsed() throws Exception {
        assertThat(
                        ask(
                                load(
                                        serve(ClientAuth.NONE),
                                        "tls-server-name: kubernetes",
                                        "token: t, client-key-data: eA==")))
                .contains("Bearer t");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "the plugin is a program of Unix")
    void aFailingPluginFailsTheFuture() throws Exception {
        String user = "exec: {apiVersion: client.authentication.k8s.io/v1beta1, command: 'false'}";
        try (ApiClient client = ApiClient.connect(load(serve(ClientAuth.NONE), "", user), "test")) {
            assertThat(client.sendAsync("GET", "/x", null).exceptionNow())
                    .hasMessageContaining("exit code 1");
        }
    }

    @Test
    void passesAnHttpProxy() throws Exception {
        assertThat(
                        through(
                                "http",
                                "CONNECT 127.0.0.1:1 HTTP/1.1\r\nhost: 127.0.0.1:1\r\nproxy-authorization: Basic dTpw\r\n\r\n",
                                "HTTP/1.0 200 OK\r\nVia: p\r\n\r\n"))
                .startsWith("/x[")
                .doesNotContain("dTpw");
    }

    @Test
    void passesASocksProxy() throws Exception {
        assertThat(
                        through(
                                "socks5",
                                "\5\2\0\2",
                                "\5\2",
                                "\1\1u\1p",
                                "\1\0",
                                "\5\1\0\3\011127.0.0.1\0\1",
                                "\5\0\0\1\0\0\0\0\0\0"))
                .startsWith("/x[");
    }

    @Test
    void aRefusalOfTheProxyIsReported() {
        assertThatThrownBy(() -> through("socks5", "\5\2\0\2", "\5\377"))
                .hasMessageContainingAll("proxyconnect tcp: socks5", "UNACCEPTED");
    }

    /**
     * Asks through a proxy that expects and says these texts in turn, and then leads to our server.
     */
    private String through(String scheme, String... dialogue) throws Exception {
        int port = serve(ClientAuth.NONE);
        try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            Thread.startVirtualThread(new FutureTask<>(() -> relay(proxy, port, dialogue)));
            return ask(
                    load(
                            1,
                            "tls-server-name: kubernetes, proxy-url: '%s://u:p@127.0.0.1:%d'"
                                    .formatted(scheme, proxy.getLocalPort()),
                            ""));
        }
    }

    private static long relay(ServerSocket proxy, int port, String... dialogue) throws IOException {
        try (Socket near = proxy.accept();
                Socket far = new Socket("127.0.0.1", port)) {
            for (int i = 0; i < dialogue.length; i += 2) {
                assertThat(near.getInputStream().readNBytes(dialogue[i].length()))
                        .isEqualTo(dialogue[i].getBytes(ISO_8859_1));
                near.getOutputStream().write(dialogue[i + 1].getBytes(ISO_8859_1));
            }
            Thread.startVirtualThread(
                    new FutureTask<>(
                            () -> far.getInputStream().transferTo(near.getOutputStream())));
            return near.getInputStream().transferTo(far.getOutputStream());
        }
    }
}
