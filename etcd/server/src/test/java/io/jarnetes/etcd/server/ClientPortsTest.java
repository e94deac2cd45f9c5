package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.EtcdClientConfig;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.pki.CertificateAuthority;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which clients reach a member. */
class ClientPortsTest {
    @TempDir Path dir;
    private final URI other = Place.url(TestPorts.take(1).getFirst());

    @Test
    void tlsPortsServeEverythingOverHttp2() throws Exception {
        CertificateAuthority ca = TestPki.authority("ca");
        TestPki.identity(ca, dir.resolve("cert"), dir.resolve("key"), "127.0.0.1");
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, new TrustManager[] {Tls.trust(List.of(ca.certificate()), true)}, null);
        Place place = Place.free(dir);
        URI url = TestCluster.url("https", place.client().getPort());
        URI metrics = TestCluster.url("https", other.getPort());
        String[] flags = {
            "--listen-client-urls=" + url + "," + place.client(),
            "--listen-metrics-urls=" + metrics,
            "--cert-file=" + dir.resolve("cert"),
            "--key-file=" + dir.resolve("key")
        };
        try (var member = Server.launch(OURS, place, flags);
                HttpClient http = HttpClient.newBuilder().sslContext(tls).build()) {
            Eventually.until("the port", () -> member.log().contains("serving client traffic"));
            assertThat(ask(http, url, "GET /health", "")).contains("\"health\":\"true\"");
            assertThat(ask(http, metrics, "GET /metrics", "")).contains("etcd_server_has_leader 1");
            assertThat(ask(http, url, "HEAD /metrics", "")).isEmpty();
            String value = "\"value\":\"" + "AAAA".repeat(400_000) + "\"";
            ask(http, url, "POST /v3/kv/put", "{\"key\":\"YQ==\"," + value + "}");
            assertThat(ask(http, url, "POST /v3/kv/range", "{\"key\":\"YQ==\"}").contains(value))
                    .isTrue();
            assertThat(ask(http, url, "POST /v3/maintenance/snapshot", "").length())
                    .isGreaterThan(value.length());
            assertPingsAreAnswered(tls, url);
            assertThat(TestCluster.get(place.client(), "/version").body()).contains("etcdserver");
        }
    }

    private static String ask(HttpClient http, URI base, String line, String body)
            throws Exception {
        String[] words = line.split(" ", 2);
        var request =
                HttpRequest.newBuilder(base.resolve(words[1]))
                        .method(words[0], HttpRequest.BodyPublishers.ofString(body))
                        .build();
        var response =
                http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                        .get(1, TimeUnit.MINUTES);
        assertThat(response.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    private static void assertPingsAreAnswered(SSLContext tls, URI url) throws IOException {
        try (Socket socket = tls.getSocketFactory().createSocket(url.getHost(), url.getPort())) {
            socket.setSoTimeout(60_000);
            String ping = "\0\0\10\6\0\0\0\0\0pingpong";
            socket.getOutputStream().write((Http2.PREFACE + ping.repeat(10)).getBytes(UTF_8));
            Scanner answers = new Scanner(socket.getInputStream(), ISO_8859_1);
            assertThat(answers.findAll("pingpong").limit(10).count()).isEqualTo(10);
        }
    }

    @Test
    void ourClientTakesTheEndpointsOfGosClient() throws Exception {
        TestCluster.assumeUnixSockets();
        Place place = Place.free(dir);
        String socket = dir.resolve("s").toUri().getPath();
        String[] flags = {"--listen-client-urls=" + place.client() + ",unix://" + socket};
        try (var _ = Server.launch(OURS, place, flags).awaitServing();
                EtcdRuntime runtime = EtcdRuntime.create(1)) {
            for (String form :
                    List.of(place.client().getAuthority(), "unix://" + socket, "unix:" + socket)) {
                var config = EtcdClientConfig.of(List.of(EtcdClientConfig.url(form, false)), null);
                try (EtcdClient client = new EtcdClient(config, runtime.loops())) {
                    assertThat(EtcdClient.await(client.kv().get(new byte[1])).count()).isZero();
                }
            }
        }
        assertThat(EtcdClientConfig.url("etcd_1:2379", true)).hasToString("https://etcd_1:2379");
        assertThat(EtcdClientConfig.url("http://a:2379", true)).hasToString("http://a:2379");
    }
}
