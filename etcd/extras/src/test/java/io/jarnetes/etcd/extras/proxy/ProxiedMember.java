package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.base.Invocation;
import io.jarnetes.etcd.extras.EtcdExtras;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** {@code etcd grpc-proxy start} in front of a member, for the tests of the proxy. */
abstract class ProxiedMember {
    @TempDir Path dir;

    private final CompletableFuture<Void> stop = new CompletableFuture<>();
    private final ByteArrayOutputStream said = new ByteArrayOutputStream();
    private final List<ManagedChannel> channels = new ArrayList<>();
    private final List<CompletableFuture<Integer>> running = new ArrayList<>();
    TestCluster cluster;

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

    ManagedChannel connect(URI to) {
        ManagedChannel channel =
                NettyChannelBuilder.forAddress(to.getHost(), to.getPort()).usePlaintext().build();
        channels.add(channel);
        return channel;
    }

    /** Starts a proxy; returns its URL. */
    URI proxy(String... more) throws Exception {
        return proxyOf(cluster.endpoints().getFirst(), more);
    }

    URI proxyOf(URI member, String... more) throws Exception {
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

    static ByteString key(String text) {
        return ByteString.copyFromUtf8(text);
    }

    static PutRequest put(String name, String value) {
        return PutRequest.newBuilder().setKey(key(name)).setValue(key(value)).build();
    }

    static String get(ManagedChannel channel, String name, boolean serializable) {
        var found =
                KVGrpc.newBlockingStub(channel)
                        .range(
                                RangeRequest.newBuilder()
                                        .setKey(key(name))
                                        .setSerializable(serializable)
                                        .build());
        return found.getKvsCount() == 0 ? "none" : found.getKvs(0).getValue().toStringUtf8();
    }

    static WatchRequest watch(String name, long from) {
        return WatchRequest.newBuilder()
                .setCreateRequest(
                        WatchCreateRequest.newBuilder().setKey(key(name)).setStartRevision(from))
                .build();
    }

    void awaitLog(String text) {
        Eventually.until(text, () -> said.toString(StandardCharsets.UTF_8).contains(text));
    }

    /** The sum of the member's series that have this label. */
    double metric(String name, String label) {
        return cluster.server(0)
                .member()
                .metrics()
                .text()
                .lines()
                .filter(line -> line.startsWith(name) && line.contains(label))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }
}
