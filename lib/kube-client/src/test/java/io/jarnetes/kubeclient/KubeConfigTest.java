package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.jarnetes.base.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KubeConfigTest {

    @TempDir private Path folder;

    private static final String CONFIG =
            """
            apiVersion: v1
            kind: Config
            current-context: here
            contexts:
            - name: there
              context: {cluster: b, user: nobody}
            - name: here
              context: {cluster: a, user: me}
            clusters:
            - name: a
              cluster: {server: "https://127.0.0.1:6443/", certificate-authority: ca.crt}
            users:
            - name: me
              user: {client-certificate-data: Q0VSVA==, client-key: me.key, token: secret}
            """;

    @Test
    void readsTheCurrentContextWithFilesAndInlineData() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "CA");
        Files.writeString(folder.resolve("me.key"), "KEY");
        Path file = Files.writeString(folder.resolve("kubeconfig"), CONFIG);
        assertThat(KubeConfig.load(file))
                .isEqualTo(
                        new KubeConfig(
                                "https://127.0.0.1:6443",
                                "CA",
                                "CERT",
                                "KEY",
                                "secret",
                                false,
                                new KubeConfig.Sources(
                                        folder.resolve("ca.crt"),
                                        null,
                                        folder.resolve("me.key"),
                                        null)));
    }

    @Test
    void readsUtf16WithByteOrderMark() throws IOException {
        Files.writeString(folder.resolve("ca.crt"), "CA");
        Files.writeString(folder.resolve("me.key"), "KEY");
        String text = "\uFEFF" + CONFIG.replace("\n", "\r\n");
        Path file =
                Files.writeString(folder.resolve("kubeconfig"), text, StandardCharsets.UTF_16LE);
        assertThat(KubeConfig.load(file).token()).isEqualTo("secret");
    }

    @Test
    void namesAMissingContext() {
        assertThatThrownBy(() -> KubeConfig.parse("current-context: x\n", folder, "the kubeconfig"))
                .isInstanceOf(IOException.class)
                .hasMessage("the kubeconfig: current-context \"x\" is not in contexts");
    }

    /** A mounted ServiceAccount token is replaced before it expires. */
    @Test
    void rereadsTheTokenFile() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    seen.add(exchange.getRequestHeaders().getFirst("Authorization"));
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        server.start();
        Path token = Files.writeString(folder.resolve("token"), "one\n");
        String text =
                CONFIG.replace("https://127.0.0.1:6443/", "http://127.0.0.1:" + port(server))
                        .replace("certificate-authority: ca.crt", "")
                        .replace("client-key: me.key, token: secret", "tokenFile: token");
        try (ApiClient client =
                ApiClient.connect(KubeConfig.parse(text, folder, "the kubeconfig"), "test")) {
            client.text("/");
            Files.writeString(token, "another\n");
            Eventually.until(
                    "the new token",
                    () -> {
                        client.text("/");
                        return seen.getLast().equals("Bearer another");
                    });
            assertThat(seen.getFirst()).isEqualTo("Bearer one");
        } finally {
            server.stop(0);
        }
    }

    private static int port(HttpServer server) {
        return server.getAddress().getPort();
    }
}
