package io.jarnetes.apiserver.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.pki.PkiDirectory;
import io.jarnetes.pki.PkiOptions;
import io.jarnetes.pki.Profiles;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** An API server with the Pod p, whose node has a {@link FakeKubelet}. */
final class KubeletLab implements AutoCloseable {

    static final String PODS = "/api/v1/namespaces/default/pods/";
    static final String SPDY = "Connection: Upgrade~Upgrade: SPDY/3.1~";
    static final String WEBSOCKET =
            "Connection: Upgrade~Upgrade: websocket~Sec-WebSocket-Version: 13~Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==~Sec-WebSocket-Protocol: ";

    final FakeKubelet kubelet;
    private final ServedApi api;
    private final ServedClient admin;
    private final RawClients clients;

    /** In the flags, DIR stands for the folder with the certificates. */
    KubeletLab(Path dir, String... flags) throws Exception {
        new PkiDirectory(dir, Clock.systemUTC(), new SecureRandom())
                .issue(
                        PkiOptions.workshop(),
                        List.of(Profiles.node("n"), Profiles.kubeApiServer(List.of())));
        kubelet = new FakeKubelet(Tls.Identity.read(dir.resolve("n.crt"), dir.resolve("n.key")));
        Stream<String> always =
                Stream.of(
                        "--permit-plain-loopback",
                        "--disable-admission-plugins=ServiceAccount",
                        "--kubelet-certificate-authority=DIR/ca.crt");
        api =
                new ServedApi(
                        dir,
                        Stream.concat(always, Stream.of(flags))
                                .map(flag -> flag.replace("DIR", dir.toString()))
                                .toArray(String[]::new));
        admin = new ServedClient(api.url());
        clients = new RawClients(api.url().getPort());
        Eventually.until(
                "readiness", () -> admin.call("GET", "/readyz", Map.of(), "").status() == 200);
        pod("p", kubelet);
    }

    /** Creates a Pod on a node of the same name. */
    void pod(String name, FakeKubelet at) throws Exception {
        create(
                "/api/v1/nodes",
                """
                metadata: {name: %s}
                status:
                  addresses: [{type: Hostname, address: 127.0.0.1}]
                  daemonEndpoints: {kubeletEndpoint: {Port: %d}}
                """
                        .formatted(name, at.port()));
        create(
                PODS,
                "metadata: {name: %s}\nspec: {nodeName: %s, containers: [{name: c, image: i}]}"
                        .formatted(name, name));
    }

    void create(String path, String yaml) throws Exception {
        ServedClient.Reply reply =
                admin.call(
                        "POST",
                        path,
                        Map.of("Authorization", "Bearer admin", "Content-Type", "application/yaml"),
                        yaml);
        assertThat(reply.status()).as(reply.body()).isEqualTo(201);
    }

    /** Sends the administrator's GET for a path below the Pods. */
    Socket get(String path, String headers) throws IOException {
        return send("admin", "GET " + PODS + path, headers);
    }

    Socket send(String user, String request, String headers) throws IOException {
        return clients.send(
                request
                        + " HTTP/1.1~Host: front~Authorization: Bearer "
                        + user
                        + "~"
                        + headers
                        + "Connection: close~~");
    }

    /** All that comes until the server closes the connection. */
    static String rest(Socket socket) throws IOException {
        return new String(socket.getInputStream().readAllBytes(), ISO_8859_1).replace("\r\n", "~");
    }

    void stopServer() {
        api.close();
    }

    @Override
    public void close() throws IOException {
        clients.close();
        admin.close();
        api.close();
        kubelet.close();
    }
}
