package io.jarnetes.etcd.server;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.client.ClientTls;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.v3electionpb.CampaignRequest;
import io.jarnetes.etcd.proto.v3electionpb.ElectionGrpc;
import io.jarnetes.etcd.proto.v3electionpb.LeaderRequest;
import io.jarnetes.etcd.proto.v3lockpb.LockGrpc;
import io.jarnetes.etcd.proto.v3lockpb.LockRequest;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.MessageType;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.PeerMessages;
import io.jarnetes.etcd.server.metrics.Statistics;
import io.jarnetes.etcd.server.program.TestConfigs;
import io.jarnetes.pki.SelfSigned;
import io.jarnetes.tests.support.Eventually;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How open calls end when their member stops. */
class CallsAtAStopTest {
    private static final ByteString A = ByteString.copyFromUtf8("a");

    @TempDir private Path dir;
    private final Map<String, CompletableFuture<Status>> ends = new ConcurrentHashMap<>();

    /** Records how a call ends. */
    private <T> StreamObserver<T> ending(String call) {
        CompletableFuture<Status> end = new CompletableFuture<>();
        ends.put(call, end);
        return new StreamObserver<>() {
            @Override
            public void onNext(T answer) {}

            @Override
            public void onError(Throwable failure) {
                end.complete(Status.fromThrowable(failure));
            }

            @Override
            public void onCompleted() {
                end.complete(Status.OK);
            }
        };
    }

    /**
     * Clients continue on another member after UNAVAILABLE. The member has no quorum, so it can't
     * answer any of these calls before it stops, and it must not wait for their time-outs.
     */
    @ParameterizedTest
    @ValueSource(strings = {"http", "https"})
    void pendingCallsFailAsUnavailable(String scheme) throws Exception {
        Path cert = dir.resolve("cert.pem");
        Path key = dir.resolve("key.pem");
        SelfSigned.ensure(cert, key, List.of("127.0.0.1"), Clock.systemUTC(), new SecureRandom());
        EtcdConfig.Tls tls = TestConfigs.mutualTls(cert, key, cert);
        try (TestCluster cluster =
                new TestCluster(dir, 2, scheme, c -> TestConfigs.steady(c).withTls(tls, tls))) {
            cluster.startAll();
            URI url = cluster.endpoints().getFirst();
            NettyChannelBuilder builder =
                    NettyChannelBuilder.forAddress(url.getHost(), url.getPort());
            ManagedChannel channel =
                    scheme.equals("http")
                            ? builder.usePlaintext().build()
                            : builder.sslContext(ClientTls.fromPem(cert, cert, key)).build();
            loseQuorum(cluster);
            openAll(channel);
            Eventually.until("all calls to arrive", () -> started(cluster) >= ends.size());
            cluster.stop(0);
            for (var end : ends.entrySet()) {
                Status status = end.getValue().get(1, TimeUnit.MINUTES);
                assertThat(status.getCode()).as(end.getKey()).isEqualTo(Status.Code.UNAVAILABLE);
                assertThat(status.toString()).as(end.getKey()).doesNotContain("timed out");
            }
            channel.shutdownNow();
        }
    }

    /** A reply from a later term deposes the leader at once, without the long election time-out. */
    private static void loseQuorum(TestCluster cluster) {
        EtcdMember left = cluster.server(0).member();
        long other = cluster.server(1).member().memberId();
        cluster.stop(1);
        long term = left.raft().term() + 10;
        Message.Builder reply = Message.of(MessageType.MSG_APP_RESP).term(term);
        new PeerMessages(left, new Statistics(left.memberId()))
                .process(reply.from(other).to(left.memberId()).build());
        Eventually.until("the loss of the leader", () -> !cluster.hasLeader());
    }

    private static double started(TestCluster cluster) {
        String metrics = cluster.server(0).member().metrics().registry().text();
        return metrics.lines()
                .filter(line -> line.startsWith("grpc_server_started_total"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    private void openAll(ManagedChannel channel) {
        WatchGrpc.newStub(channel)
                .watch(ending("watch"))
                .onNext(
                        WatchRequest.newBuilder()
                                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(A))
                                .build());
        LeaseGrpc.newStub(channel).leaseKeepAlive(ending("keep-alive"));
        KVGrpc.KVStub kv = KVGrpc.newStub(channel);
        kv.put(PutRequest.newBuilder().setKey(A).build(), ending("put"));
        kv.range(RangeRequest.newBuilder().setKey(A).build(), ending("range"));
        ElectionGrpc.ElectionStub election = ElectionGrpc.newStub(channel);
        election.observe(LeaderRequest.newBuilder().setName(A).build(), ending("observe"));
        election.campaign(CampaignRequest.newBuilder().setName(A).build(), ending("campaign"));
        LockGrpc.newStub(channel).lock(LockRequest.newBuilder().setName(A).build(), ending("lock"));
    }
}
