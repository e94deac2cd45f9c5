package io.jarnetes.etcd.extras.proxy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.ManagedChannel;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotRequest;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** The other services and pages of the grpc-proxy. */
class ProxyServicesTest extends ProxiedMember {
    @Test
    void leasesAreRenewedForAll() throws Exception {
        ManagedChannel behind = connect(proxy());
        long lease =
                LeaseGrpc.newBlockingStub(behind)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(50).build())
                        .getID();
        for (int i = 0; i < 3; i++) {
            Received<LeaseKeepAliveResponse> stream = new Received<>();
            StreamObserver<LeaseKeepAliveRequest> requests =
                    LeaseGrpc.newStub(behind).leaseKeepAlive(stream);
            requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
            requests.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease + 1).build());
            requests.onCompleted();
            assertThat(stream.next().getTTL()).isEqualTo(50);
            assertThat(stream.next().getTTL()).isZero();
            assertThat(stream.all.poll(15, TimeUnit.SECONDS)).isEqualTo("completed");
        }
        Eventually.until(
                "the streams to the member to end",
                () ->
                        metric("grpc_server_started_total", "LeaseKeepAlive")
                                == metric("grpc_server_handled_total", "LeaseKeepAlive"));
    }

    @Test
    void proxiesRegisterThemselves() throws Exception {
        URI one = proxy("--resolver-prefix=proxies", "--resolver-ttl=10");
        URI other = proxy("--resolver-prefix=proxies", "--resolver-ttl=10");
        ManagedChannel behind = connect(one);
        Eventually.until(
                "both proxies to be listed",
                () ->
                        ClusterGrpc.newBlockingStub(behind)
                                .memberList(MemberListRequest.getDefaultInstance())
                                .getMembersList()
                                .stream()
                                .map(m -> m.getClientURLs(0))
                                .sorted()
                                .toList()
                                .equals(
                                        java.util.stream.Stream.of(one, other)
                                                .map(URI::getAuthority)
                                                .sorted()
                                                .toList()));
    }

    @Test
    void aStreamOfSeveralWindowsArrivesButALargeResponseIsRefused() throws Exception {
        ManagedChannel behind = connect(proxy("--max-recv-bytes=500000"));
        for (int i = 0; i < 10; i++) {
            KVGrpc.newBlockingStub(behind).put(put("k" + i, "x".repeat(1 << 20)));
        }
        long bytes = 0;
        var parts =
                MaintenanceGrpc.newBlockingStub(behind)
                        .snapshot(SnapshotRequest.getDefaultInstance());
        while (parts.hasNext()) {
            bytes += parts.next().getBlob().size();
        }
        assertThat(bytes).isGreaterThan(10 << 20);
        assertThatThrownBy(() -> get(behind, "k0", false))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: grpc: received message larger");
    }

    @Test
    void otherCallsAreForwarded() throws Exception {
        URI proxy = proxy();
        ManagedChannel behind = connect(proxy);
        int bytes = 0;
        var snapshot =
                MaintenanceGrpc.newBlockingStub(behind)
                        .snapshot(SnapshotRequest.getDefaultInstance());
        while (snapshot.hasNext()) {
            bytes += snapshot.next().getBlob().size();
        }
        assertThat(bytes % 512).isEqualTo(32);
        HttpClient http = HttpClient.newHttpClient();
        assertThat(ask(http, proxy + "/health")).isEqualTo("{\"health\":\"true\",\"reason\":\"\"}");
        assertThat(ask(http, proxy + "/metrics")).contains("etcd_server_has_leader 1");
        assertThat(ask(http, proxy + "/proxy/metrics"))
                .contains("etcd_grpc_proxy_cache_hits_total");
        assertThat(ask(http, proxy + "/nowhere")).isEqualTo("404 page not found\n");
        http.shutdownNow();
    }

    private static String ask(HttpClient http, String url) throws Exception {
        return http.send(
                        HttpRequest.newBuilder(URI.create(url)).build(),
                        HttpResponse.BodyHandlers.ofString())
                .body();
    }

    @Test
    void silentClientsAndThoseThatPingTooOftenAreDisconnected() throws Exception {
        assertThat(untilClosed(proxy(), "\0\0\10\6\0\0\0\0\0pingpong".repeat(4)))
                .endsWith("too_many_pings");
        URI impatient = proxy("--grpc-keepalive-interval=50ms", "--grpc-keepalive-timeout=50ms");
        assertThat(untilClosed(impatient, "")).as("the proxy's settings").isNotEmpty();
    }

    private static String untilClosed(URI proxy, String frames) throws IOException {
        try (Socket socket = new Socket(proxy.getHost(), proxy.getPort())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write((Http2.PREFACE + frames).getBytes(UTF_8));
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }
}
