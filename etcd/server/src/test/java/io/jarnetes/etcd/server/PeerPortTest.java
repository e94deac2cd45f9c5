package io.jarnetes.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.etcd.server.tasks.ForwardedCaller;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a member refuses on its peer port. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(120)
class PeerPortTest {
    private TestCluster cluster;
    private URI url;
    private String root;
    private final Map<String, String> ofPeer = new HashMap<>();

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        cluster = TestCluster.plain(dir, 1).startAll();
        url = cluster.config(0).urls().listenPeer().getFirst();
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(
                                url.getHost(), cluster.endpoints().getFirst().getPort())
                        .usePlaintext()
                        .build();
        root = TokensTest.loginAsRoot(channel);
        channel.shutdownNow();
        ofPeer.put("X-Server-Version", "3.6.0");
        ofPeer.put(
                "X-Etcd-Cluster-ID",
                Ids.hex(cluster.server(0).member().stores().cluster().clusterId()));
    }

    @AfterAll
    void stop() {
        cluster.close();
    }

    private String ask(String method, String path, Map<String, String> headers, byte[] body) {
        var answer =
                new PeerHttpClient(cluster.runtime().peerLoops(), () -> null)
                        .request(method, url.resolve(path), headers, body, 60_000)
                        .join();
        return answer.status() + " " + answer.text().strip();
    }

    @ParameterizedTest
    @CsvSource(
            textBlock =
                    """
                    POST, /members,               '',   405 Method Not Allowed
                    POST, /version,               '',   405 Method Not Allowed
                    POST, /downgrade/enabled,     '',   405 Method Not Allowed
                    POST, /members/hashkv,        {},   405 Method Not Allowed
                    GET,  /members/promote/1,     '',   405 Method Not Allowed
                    GET,  /leases,                '',   405 Method Not Allowed
                    GET,  /leases/internal,       '',   405 Method Not Allowed
                    GET,  /raft,                  '',   405 Method Not Allowed
                    GET,  /raft/snapshot,         '',   405 Method Not Allowed
                    POST, /members/promote/x,     '',   404 member x not found in cluster
                    GET,  /raft/stream/message/x, '',   404 invalid from
                    GET,  /members/hashkv,        junk, 400 error unmarshalling request
                    POST, /leases,                junk, 400 error unmarshalling request
                    POST, /leases/internal,       junk, 400 error unmarshalling request
                    POST, /leases/batch,          junk, 400 error unmarshalling request
                    POST, /raft,                  junk, 400 error unmarshalling raft message
                    POST, /raft,                  '',   500 error processing raft message
                    POST, /raft/snapshot,     too long, 400 failed to decode raft message
                    """)
    void wrongRequestsAreRefused(String method, String path, String body, String answer) {
        assertThat(ask(method, path, ofPeer, body.getBytes(UTF_8))).startsWith(answer);
    }

    @Test
    void strangersShareOneLabelInTheMetrics() throws Exception {
        Map<String, String> headers = new HashMap<>(ofPeer);
        headers.put("X-Server-From", "abcdef");
        ask("POST", "/raft", headers, "junk".getBytes(UTF_8));
        try (var metrics =
                cluster.endpoints().getFirst().resolve("/metrics").toURL().openStream()) {
            assertThat(new String(metrics.readAllBytes(), UTF_8))
                    .contains("peer_received_failures_total{From=\"0\"}")
                    .doesNotContain("\"abcdef\"");
        }
    }

    @Test
    void aSnapshotNeedsItsMessage() {
        assertThat(ask("POST", "/raft/snapshot", ofPeer, new byte[8]))
                .isEqualTo("400 wrong raft message type");
    }

    @Test
    void anotherClusterGetsNoHash() {
        byte[] body = "{}".getBytes(UTF_8);
        assertThat(ask("GET", "/members/hashkv", ofPeer, body)).startsWith("200");
        assertThat(ask("GET", "/members/hashkv", Map.of("X-Etcd-Cluster-ID", "1"), body))
                .isEqualTo("412 cluster ID mismatch");
    }

    @Test
    void onlyRootPromotes() {
        String path = "/members/promote/1";
        assertThat(ask("POST", path, Map.of(), new byte[0])).startsWith("500");
        assertThat(ask("POST", path, Map.of("Authorization", root), new byte[0])).startsWith("404");
    }

    @Test
    void aForwardedNameCountsOnlyFromVerifiedPeers() {
        var headers = new DefaultHttpHeaders().set("X-Jarnetes-Common-Name", "root");
        EtcdConfig.Tls tls = TestConfigs.mutualTls(Path.of("crt"), Path.of("key"), Path.of("ca"));
        EtcdConfig secure =
                TestConfigs.member("m", Path.of("m"), url, TestCluster.url("https", url.getPort()));
        assertThat(List.of(cluster.config(0).withTls(tls, tls), secure, secure.withTls(tls, tls)))
                .map(config -> ForwardedCaller.of(headers, config).commonName())
                .containsExactly("", "", "root");
    }

    @Test
    void refusalsDoNotWaitForTheWholeBody() throws Exception {
        assertThat(statusAfter("/leases", 65_537)).isEqualTo("HTTP/1.1 413");
        assertThat(statusAfter("/raft", 0)).isEqualTo("HTTP/1.1 412");
    }

    private String statusAfter(String path, int bytes) throws IOException {
        try (Socket socket = new Socket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream()
                    .write(
                            ("POST "
                                            + path
                                            + " HTTP/1.1\r\nContent-Length: 999999999\r\n\r\n"
                                            + "x".repeat(bytes))
                                    .getBytes(UTF_8));
            return new String(socket.getInputStream().readNBytes(12), UTF_8);
        }
    }
}
