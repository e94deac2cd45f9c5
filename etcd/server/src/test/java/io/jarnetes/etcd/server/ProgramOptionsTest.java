package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests flags and variables by their effect on a running member. */
class ProgramOptionsTest {
    @TempDir Path dir;
    private final URI other = Place.url(TestPorts.take(1).getFirst());

    private Server start(Place place, Map<String, String> env, String... more) {
        return Server.start(OURS.withEnv(env), place, more);
    }

    private static long count(URI client, Metadata metadata) {
        var channel =
                NettyChannelBuilder.forAddress(client.getHost(), client.getPort())
                        .usePlaintext()
                        .build();
        try {
            return KVGrpc.newBlockingStub(channel)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(metadata))
                    .withDeadlineAfter(20, TimeUnit.SECONDS)
                    .range(RangeRequest.newBuilder().setKey(KEY).build())
                    .getCount();
        } finally {
            channel.shutdownNow();
        }
    }

    private static final com.google.protobuf.ByteString KEY =
            com.google.protobuf.ByteString.copyFromUtf8("a");

    private static HttpResponse<String> post(URI base, String path, String body, String... headers)
            throws Exception {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(base.resolve(path))
                        .POST(HttpRequest.BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), BodyHandlers.ofString());
        }
    }

    @Test
    void httpCanHaveSeparateAddresses() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd = start(place, Map.of(), "--listen-client-http-urls=" + other)) {
            assertThat(TestCluster.get(other, "/health").statusCode()).isEqualTo(200);
            assertThat(post(other, "/v3/kv/range", "{\"key\":\"YQ==\"}").statusCode())
                    .isEqualTo(200);
            assertThat(count(place.client(), new Metadata())).isZero();
            assertThatThrownBy(() -> TestCluster.get(place.client(), "/health"))
                    .isInstanceOf(IOException.class);
        }
    }

    @Test
    void metricsUrlsServeNothingButMetricsAndHealth() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd = start(place, Map.of(), "--listen-metrics-urls=" + other)) {
            assertThat(TestCluster.get(other, "/metrics").statusCode()).isEqualTo(200);
            assertThat(TestCluster.get(other, "/health").statusCode()).isEqualTo(200);
            assertThat(TestCluster.get(other, "/readyz").statusCode()).isEqualTo(200);
            assertThat(TestCluster.get(other, "/version").statusCode()).isEqualTo(404);
            assertThat(post(other, "/v3/kv/range", "{\"key\":\"YQ==\"}").statusCode())
                    .isEqualTo(404);
        }
    }

    /** Tokens of identity providers are longer than the 8 KiB that Java's gRPC allows. */
    @Test
    void longMetadataIsAccepted() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd = start(place, Map.of())) {
            String token = "x".repeat(200_000);
            Metadata metadata = new Metadata();
            metadata.put(Metadata.Key.of("other", Metadata.ASCII_STRING_MARSHALLER), token);
            assertThat(count(place.client(), metadata)).isZero();
            assertThat(
                            post(
                                            place.client(),
                                            "/v3/kv/range",
                                            "{\"key\":\"YQ==\"}",
                                            "Authorization",
                                            token)
                                    .statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void theLogNamesEnvironmentVariablesWithoutPasswords() throws Exception {
        Place place = Place.free(dir);
        Map<String, String> env =
                Map.of("ETCD_MAX_TXN_OPS", "7", "ETCD_NONSENSE", "x", "ETCD_ROOT_PASSWORD", "pw5");
        try (Server etcd = start(place, env)) {
            assertThat(etcd.log().lines())
                    .anyMatch(line ->
                            line.contains(
                                    "\"msg\":\"recognized and used environment variable\","
                                            + "\"variable-name\":\"ETCD_MAX_TXN_OPS\","
                                            + "\"variable-value\":\"7\""))
                    .anyMatch(line ->
                            line.contains(
                                    "\"msg\":\"unrecognized environment variable\","
                                            + "\"environment-variable\":\"ETCD_NONSENSE=x\""))
                    .noneMatch(line -> line.contains("pw5"));
        }
    }

    @Test
    void debugLogsEveryRequestWithoutItsValue() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd = start(place, Map.of(), "--log-level=debug")) {
            post(place.client(), "/v3/kv/put", "{\"key\":\"YQ==\",\"value\":\"c2VjcmV0\"}");
            assertThat(etcd.log().lines().filter(line -> line.contains("\"request stats\"")))
                    .singleElement()
                    .asString()
                    .startsWith("{\"level\":\"debug\"")
                    .contains("\"response type\":\"/etcdserverpb.KV/Put\"")
                    .contains("\"request content\":\"key:\\\"a\\\" value_size:6 \"")
                    .doesNotContain("secret");
        }
    }

    @Test
    void slowRequestsAreLoggedAsWarnings() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd = start(place, Map.of(), "--warning-unary-request-duration=1ns")) {
            count(place.client(), new Metadata());
            assertThat(etcd.log().lines())
                    .anyMatch(line ->
                            line.startsWith("{\"level\":\"warn\"")
                                    && line.contains("\"request stats\""));
        }
    }

    @Test
    void corsOriginsAndHostNamesAreChecked() throws Exception {
        Place place = Place.free(dir);
        try (Server etcd =
                start(
                        place,
                        Map.of(),
                        "--cors=http://good.example.com:80",
                        "--host-whitelist=localhost",
                        "--enable-grpc-gateway=false")) {
            HttpResponse<String> refused = TestCluster.get(place.client(), "/version");
            assertThat(refused.statusCode()).isEqualTo(421);
            assertThat(refused.body()).contains("etcd --host-whitelist \"127.0.0.1\"");
            URI named = URI.create("http://localhost:" + place.client().getPort());
            assertThat(post(named, "/v3/kv/range", "{}").statusCode()).isEqualTo(404);
            String allowed = "Access-Control-Allow-Origin";
            assertThat(
                            post(named, "/metrics", "", "Origin", "http://good.example.com:80")
                                    .headers()
                                    .firstValue(allowed))
                    .contains("http://good.example.com:80");
            assertThat(
                            post(named, "/metrics", "", "Origin", "http://bad.example.com:80")
                                    .headers()
                                    .firstValue(allowed))
                    .isEmpty();
        }
    }

    @Test
    void logsAreWrittenInConsoleFormatToRotatedFiles() throws Exception {
        Place place = Place.free(dir);
        Path log = dir.resolve("etcd.log");
        try (Server etcd =
                Server.launch(
                        OURS,
                        place,
                        "--log-outputs=" + log,
                        "--log-format=console",
                        "--enable-log-rotation")) {
            io.jarnetes.tests.support.Eventually.until(
                    "the member to serve clients",
                    () -> Files.readString(log).contains("\tready to serve client requests"));
        }
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "there is no SO_REUSEPORT")
    void portsAreSharedWithSoReusePort() throws Exception {
        Place place = Place.free(dir);
        try (ServerSocket other = new ServerSocket()) {
            other.setOption(java.net.StandardSocketOptions.SO_REUSEPORT, true);
            other.bind(new java.net.InetSocketAddress("127.0.0.1", place.client().getPort()));
            try (Server refused = Server.launch(OURS, place)) {
                assertThat(refused.awaitEnd()).isEqualTo(1);
            }
            Server shared = Server.launch(OURS, place, "--socket-reuse-port");
            try (shared) {
                shared.awaitServing();
            }
        }
    }

    @Test
    @EnabledOnOs(OS.WINDOWS)
    void soReusePortIsRefusedWhereItDoesNotExist() throws Exception {
        try (Server refused = Server.launch(OURS, Place.free(dir), "--socket-reuse-port")) {
            assertThat(refused.awaitEnd()).isEqualTo(1);
            assertThat(refused.log()).contains("--socket-reuse-port is not supported");
        }
    }

    @Test
    void clientsCanUseAUnixSocket() throws Exception {
        TestCluster.assumeUnixSockets();
        Place place = Place.free(dir);
        Path path = dir.resolve("etcd.sock");
        String urls =
                "--listen-client-urls=" + place.client() + ",unix://" + path.toUri().getRawPath();
        for (int start = 0; start < 2; start++) {
            try (Server etcd = Server.start(OURS, place, urls);
                    SocketChannel socket = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                socket.write(
                        StandardCharsets.US_ASCII.encode(
                                "GET /health HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
                String answer =
                        new String(
                                Channels.newInputStream(socket).readAllBytes(),
                                StandardCharsets.UTF_8);
                assertThat(answer).startsWith("HTTP/1.1 200 OK").contains("\"health\":\"true\"");
            }
        }
    }

    /** The flags that common tools write; none of them asks for a missing feature. */
    @Test
    void flagsOfKubeadmAndTalosAreAccepted() throws Exception {
        Place place = Place.free(dir);
        List<String> flags =
                List.of(
                        "--experimental-initial-corrupt-check=true",
                        "--experimental-watch-progress-notify-interval=5s",
                        "--snapshot-count=10000",
                        "--experimental-compact-hash-check-enabled=true",
                        "--feature-gates=TxnModeWriteWithSharedBuffer=true",
                        "--discovery-fallback=proxy",
                        "--proxy=off",
                        "--enable-distributed-tracing=false",
                        "--v2-deprecation=not-yet",
                        "--self-signed-cert-validity=1",
                        "--memory-mlock=false",
                        "--raft-read-timeout=5s",
                        "--bootstrap-defrag-threshold-megabytes=100",
                        "--discovery-insecure-transport=true");
        try (Server etcd = start(place, Map.of(), flags.toArray(String[]::new))) {
            assertThat(TestCluster.get(place.client(), "/health").statusCode()).isEqualTo(200);
        }
        // A restarted member compares its data with the others before it serves requests.
        try (Server etcd = start(place, Map.of(), flags.toArray(String[]::new))) {
            assertThat(etcd.log()).contains("initial corruption checking passed; no corruption");
        }
    }
}
