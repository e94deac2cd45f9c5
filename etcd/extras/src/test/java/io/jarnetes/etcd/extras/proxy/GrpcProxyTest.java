package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.jarnetes.base.Eventually;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.TestPorts;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.proto.etcdserverpb.AuthEnableRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserGrantRoleRequest;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.SnapshotRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCancelRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.TestPki;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.pki.Profile;
import io.jarnetes.pki.Profiles;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcd grpc-proxy start} in front of a cluster. */
class GrpcProxyTest {
    @TempDir Path dir;

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<CompletableFuture<Integer>> running = new ArrayList<>();
    private TestCluster cluster;

    @BeforeEach
    void start() throws Exception {
        cluster = TestCluster.plain(dir, 1).startAll();
    }

    @AfterEach
    void close() throws Exception {
        channels.forEach(ManagedChannel::shutdownNow);
        stop.complete(null);
        for (CompletableFuture<Integer> status : running) {
            assertThat(status.get(20, TimeUnit.SECONDS)).isZero();
        }
        cluster.close();
    }

    private ManagedChannel connect(URI to) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(to.getHost(), to.getPort()).usePlaintext().build();
        channels.add(channel);
        return channel;
    }

    /** Starts a proxy; returns its URL. */
    private URI proxy(String... more) throws Exception {
        return proxyOf(cluster.endpoints().getFirst(), more);
    }

    private URI proxyOf(URI member, String... more) throws Exception {
        int port = TestPorts.take(1).getFirst();
        List<String> args = new ArrayList<>(List.of("grpc-proxy", "start"));
        args.add("--listen-addr=127.0.0.1:" + port);
        args.add("--advertise-client-url=127.0.0.1:" + port);
        args.add("--endpoints=" + member);
        args.addAll(List.of(more));
        PrintStream out = new PrintStream(said, true, StandardCharsets.UTF_8);
        CompletableFuture<Integer> status = new CompletableFuture<>();
        running.add(status);
        Thread.ofPlatform()
                .daemon()
                .start(() -> {
                    try {
                        status.complete(
                                new EtcdProgram(new EtcdExtras())
                                        .run(new Invocation(args, Map.of(), out, out, stop)));
                    } catch (Exception | Error e) {
                        status.completeExceptionally(e);
                    }
                });
        Eventually.until(
                "the proxy to listen",
                () -> {
                    assertThat(status.isDone()).as(said.toString(StandardCharsets.UTF_8)).isFalse();
                    return said.toString(StandardCharsets.UTF_8).contains("127.0.0.1:" + port);
                });
        return URI.create("http://127.0.0.1:" + port);
    }

    private static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }

    private static PutRequest put(String name, String value) {
        return PutRequest.newBuilder().setKey(key(name)).setValue(key(value)).build();
    }

    private static String get(ManagedChannel channel, String name, boolean serializable) {
        var found =
                KVGrpc.newBlockingStub(channel)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(key(name))
                                        .setSerializable(serializable)
                                        .build());
        return found.getKvsCount() == 0 ? "none" : found.getKvs(0).getValue().toStringUtf8();
    }

    @Test
    void serializableRangesComeFromTheCache() throws Exception {
        ManagedChannel behind = connect(proxy());
        ManagedChannel member = connect(cluster.endpoints().getFirst());
        KVGrpc.newBlockingStub(behind).put(put("a", "1"));
        assertThat(get(behind, "a", true)).isEqualTo("1");
        // The proxy's cache doesn't notice writes that bypass it, only its own.
        KVGrpc.newBlockingStub(member).put(put("a", "2"));
        assertThat(get(behind, "a", true)).isEqualTo("1");
        assertThat(get(behind, "a", false)).isEqualTo("2");
        KVGrpc.newBlockingStub(behind).put(put("a", "3"));
        assertThat(get(behind, "a", true)).isEqualTo("3");
        KVGrpc.newBlockingStub(behind)
                .txn(
                        TxnRequest.newBuilder()
                                .addSuccess(RequestOp.newBuilder().setRequestPut(put("a", "4")))
                                .build());
        assertThat(get(behind, "a", true)).isEqualTo("4");
        KVGrpc.newBlockingStub(behind)
                .deleteRange(
                        DeleteRangeRequest.newBuilder()
                                .setKey(key("\0"))
                                .setRangeEnd(key("\0"))
                                .build());
        assertThat(get(behind, "a", true)).isEqualTo("none");
    }

    /** Stores the messages of a stream. */
    private static final class Received<T> implements StreamObserver<T> {
        private final BlockingQueue<Object> all = new LinkedBlockingQueue<>();

        @Override
        public void onNext(T message) {
            all.add(message);
        }

        @Override
        public void onError(Throwable failure) {
            all.add(failure);
        }

        @Override
        public void onCompleted() {
            all.add("completed");
        }

        @SuppressWarnings("unchecked")
        T next() throws InterruptedException {
            return (T) Objects.requireNonNull(all.poll(15, TimeUnit.SECONDS), "a message");
        }
    }

    private static WatchRequest watch(String name, long from) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(key(name)).setStartRevision(from))
                .build();
    }

    @Test
    void watchesOfTheSameKeyAreMerged() throws Exception {
        ManagedChannel behind = connect(proxy());
        List<Received<WatchResponse>> streams = new ArrayList<>();
        List<StreamObserver<WatchRequest>> requests = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            Received<WatchResponse> stream = new Received<>();
            StreamObserver<WatchRequest> request = WatchGrpc.newStub(behind).watch(stream);
            request.onNext(watch("w", 0));
            assertThat(stream.next().getCreated()).isTrue();
            streams.add(stream);
            requests.add(request);
        }
        assertThat(cluster.server(0).member().stores().mvcc().watcherCounts().total()).isEqualTo(1);
        KVGrpc.newBlockingStub(behind).put(put("w", "1"));
        long revision = 0;
        for (Received<WatchResponse> stream : streams) {
            WatchResponse response = stream.next();
            assertThat(response.getEvents(0).getKv().getValue()).isEqualTo(key("1"));
            revision = response.getEvents(0).getKv().getModRevision();
        }
        // A watch that begins in the past isn't shared, and continues after a restart of the
        // member.
        requests.getFirst().onNext(watch("w", revision));
        assertThat(streams.getFirst().next().getWatchId()).isEqualTo(1);
        assertThat(streams.getFirst().next().getEventsCount()).isEqualTo(1);
        cluster.stop(0);
        cluster.start(0);
        ManagedChannel member = connect(cluster.endpoints().getFirst());
        KVGrpc.newBlockingStub(member).withWaitForReady().put(put("w", "2"));
        for (Received<WatchResponse> stream : streams) {
            assertThat(stream.next().getEvents(0).getKv().getValue()).isEqualTo(key("2"));
        }
        assertThat(streams.getFirst().next().getEventsCount()).isEqualTo(1);
        for (StreamObserver<WatchRequest> request : requests) {
            request.onNext(
                    WatchRequest.newBuilder()
                            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(0))
                            .build());
        }
        for (Received<WatchResponse> stream : streams) {
            assertThat(stream.next().getCanceled()).isTrue();
        }
        requests.getFirst().onCompleted();
        assertThat(streams.getFirst().all.poll(15, TimeUnit.SECONDS)).isEqualTo("completed");
        awaitNoWatchAtTheMember();
    }

    @Test
    void aWatcherThatStopsReadingIsDroppedAndTheOthersGoOn() throws Exception {
        URI proxy = proxy();
        var slow =
                WatchGrpc.newBlockingV2Stub(connect(proxy))
                        .withDeadlineAfter(2, TimeUnit.MINUTES)
                        .watch();
        slow.write(watch("w", 0));
        assertThat(slow.read().getCreated()).isTrue();
        ManagedChannel behind = connect(proxy);
        Received<WatchResponse> fast = new Received<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(behind).watch(fast);
        requests.onNext(watch("w", 0));
        assertThat(fast.next().getCreated()).isTrue();

        // More than the proxy's limit of 16 MiB and the client's largest window of 8 MiB together.
        int mebibytes = 32;
        PutRequest large = put("w", "x".repeat(1 << 20));
        for (int i = 0; i < mebibytes; i++) {
            KVGrpc.newBlockingStub(behind).put(large);
            assertThat(fast.next().getEventsCount()).isEqualTo(1);
        }

        assertThatThrownBy(
                        () -> {
                            for (int i = 0; i < mebibytes; i++) {
                                slow.read();
                            }
                        })
                .hasMessage("CANCELLED: etcdserver: the watcher reads too slowly");
        requests.onCompleted();
        awaitNoWatchAtTheMember();
    }

    private void awaitNoWatchAtTheMember() {
        Eventually.until(
                "the proxy to cancel its watch at the member",
                () -> cluster.server(0).member().stores().mvcc().watcherCounts().total() == 0);
    }

    @Test
    void clientsSeeOnlyTheirNamespace() throws Exception {
        ManagedChannel behind = connect(proxy("--namespace=n/"));
        ManagedChannel member = connect(cluster.endpoints().getFirst());
        KVGrpc.newBlockingStub(member).put(put("outside", "x"));
        Received<WatchResponse> stream = new Received<>();
        WatchGrpc.newStub(behind).watch(stream).onNext(watch("a", 0));
        assertThat(stream.next().getCreated()).isTrue();
        long lease =
                LeaseGrpc.newBlockingStub(behind)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(100).build())
                        .getID();
        KVGrpc.newBlockingStub(behind).put(put("a", "1").toBuilder().setLease(lease).build());
        assertThat(stream.next().getEvents(0).getKv().getKey()).isEqualTo(key("a"));
        assertThat(get(member, "n/a", false)).isEqualTo("1");
        var all =
                KVGrpc.newBlockingStub(behind)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(key("\0"))
                                        .setRangeEnd(key("\0"))
                                        .build());
        assertThat(all.getKvsList())
                .extracting(kv -> kv.getKey().toStringUtf8())
                .containsExactly("a");
        assertThat(
                        LeaseGrpc.newBlockingStub(behind)
                                .leaseTimeToLive(
                                        LeaseTimeToLiveRequest.newBuilder()
                                                .setID(lease)
                                                .setKeys(true)
                                                .build())
                                .getKeysList())
                .containsExactly(key("a"));
        assertThatThrownBy(() -> KVGrpc.newBlockingStub(behind).put(put("", "1")))
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageContaining("etcdserver: key is not provided");
    }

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
    void aClientsTokenReachesTheMember() throws Exception {
        ManagedChannel behind = connect(proxy());
        var auth = AuthGrpc.newBlockingStub(behind);
        auth.userAdd(AuthUserAddRequest.newBuilder().setName("root").setPassword("p").build());
        auth.userGrantRole(
                AuthUserGrantRoleRequest.newBuilder().setUser("root").setRole("root").build());
        auth.authEnable(AuthEnableRequest.getDefaultInstance());
        var login = AuthenticateRequest.newBuilder().setName("root").setPassword("p").build();
        Metadata token = new Metadata();
        token.put(MetadataKeys.TOKEN, auth.authenticate(login).getToken());
        KVGrpc.newBlockingStub(behind)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(token))
                .put(put("a", "1"));
        assertThatThrownBy(() -> get(behind, "a", false))
                .hasMessageContaining("user name is empty");
    }

    /** Another proxy stands in for a member with TLS. */
    @Test
    void aMembersCertificateMustNameItsHost() throws Exception {
        Path ca = dir.resolve("ca.crt");
        Path cert = dir.resolve("member.crt");
        Path key = dir.resolve("member.key");
        var authority = TestPki.authority("ca");
        TestPki.bundle(ca, authority);
        TestPki.identity(authority, cert, key, "127.0.0.1");
        URI named = proxy("--cert-file=" + cert, "--key-file=" + key);
        assertThat(get(connect(proxyOf(named, "--cacert=" + ca)), "a", false)).isEqualTo("none");

        Profile usual = Profiles.etcdPeer(List.of());
        Profile elsewhere =
                new Profile(
                        usual.name(),
                        usual.authority(),
                        "other",
                        List.of(),
                        false,
                        usual.usages(),
                        List.of("other.invalid"));
        TestPki.identity(authority, elsewhere, cert, key);
        URI other = proxy("--cert-file=" + cert, "--key-file=" + key);
        ManagedChannel strict = connect(proxyOf(other, "--cacert=" + ca));
        assertThatThrownBy(() -> get(strict, "a", false)).hasMessageStartingWith("UNAVAILABLE");
        assertThat(get(connect(proxyOf(other, "--insecure-skip-tls-verify")), "a", false))
                .isEqualTo("none");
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
}
