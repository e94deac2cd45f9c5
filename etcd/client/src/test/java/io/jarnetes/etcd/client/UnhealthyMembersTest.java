package io.jarnetes.etcd.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.tests.support.Eventually;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Members that keep their connections but answer nothing, as one does that has lost its peers. */
@SuppressWarnings("NullAway.Init") // set before each test
class UnhealthyMembersTest {
    private static final byte[] A = Keys.utf8("a");
    private static final Duration LONG = Duration.ofMinutes(2);

    private final MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private Member one;
    private Member other;
    private EtcdClient client;

    @BeforeEach
    void start() throws IOException {
        one = new Member(1);
        other = new Member(2);
        client =
                new EtcdClient(
                        EtcdClientConfig.of(List.of(one.url(), other.url()), null)
                                .withRequestTimeout(LONG.multipliedBy(2)),
                        loops);
        client.avoidUnhealthyMembers(Keys.utf8("health"), Log.none());
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        one.server.shutdownNow();
        other.server.shutdownNow();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    @Test
    void readsAndWatchesMoveAndAWriteFailsWithoutBeingRepeated() throws Exception {
        client.useEndpoints(List.of(one.url()));
        client.watch().start(WatchOptions.key(A).from(5), new Ignoring());
        Eventually.until("the watch", () -> !one.watches.isEmpty());
        one.answersReads = false;
        one.answersWrites = false;
        var put = client.kv().put(A, A);
        var get = client.kv().get(A);
        Eventually.until("the write", () -> one.puts.get() == 1);
        client.useEndpoints(List.of(one.url(), other.url()));

        assertThat(get.get(2, TimeUnit.MINUTES).header().revision()).isEqualTo(other.id);
        assertUnavailable(put, "it has stopped answering; a write may still be applied");
        Eventually.until("the moved watch", () -> other.watches.contains(5L));
        assertThat(one.puts).hasValue(1);
        assertThat(other.puts).hasValue(0);
    }

    @Test
    void aMemberGetsNoWritesUntilItAnswersReadsAgain() throws Exception {
        one.answersReads = false;
        Eventually.until("a healthy member", () -> other.reads.get() > 1);
        for (int i = 0; i < 20; i++) {
            assertThat(writer()).isEqualTo(other.id);
        }

        one.answersReads = true;
        Eventually.until("a write on the healed member", () -> writer() == one.id);
    }

    @Test
    void withoutAHealthyMemberAllGetCalls() throws Exception {
        one.answersReads = false;
        other.answersReads = false;

        Eventually.until("a write on the first member", () -> writer() == one.id);
        Eventually.until("a write on the second member", () -> writer() == other.id);
    }

    @Test
    void aWriteThatAnElectionHasLostFailsOnAHealthyMember() throws Exception {
        Eventually.until(
                "probes in the old term", () -> one.reads.get() > 1 && other.reads.get() > 1);
        one.answersWrites = false;
        other.answersWrites = false;
        var put = client.kv().put(A, A);
        Eventually.until("the write", () -> one.puts.get() + other.puts.get() == 1);
        one.term = 3;
        other.term = 3;

        assertUnavailable(put, "its leader has changed; the write may still be applied");
        assertThat(one.puts.get() + other.puts.get()).isOne();
    }

    private long writer() throws Exception {
        return client.kv().put(A, A).get(2, TimeUnit.MINUTES).header().revision();
    }

    private static void assertUnavailable(CompletableFuture<?> call, String why) {
        assertThat(call)
                .failsWithin(LONG)
                .withThrowableThat()
                .havingCause()
                .withMessageEndingWith(why)
                .isInstanceOfSatisfying(
                        EtcdException.class, e -> assertThat(e.code()).isEqualTo(Code.UNAVAILABLE));
    }

    /** Its id is the revision in all its answers. */
    private static final class Member {
        final long id;
        final Server server;
        final AtomicInteger puts = new AtomicInteger();
        final AtomicInteger reads = new AtomicInteger();
        final Queue<Long> watches = new ConcurrentLinkedQueue<>();
        volatile boolean answersReads = true;
        volatile boolean answersWrites = true;
        volatile long term = 2;

        Member(long id) throws IOException {
            this.id = id;
            server =
                    NettyServerBuilder.forAddress(
                                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                            .addService(new Kv())
                            .addService(new Watches())
                            .build()
                            .start();
        }

        URI url() {
            return URI.create("http://127.0.0.1:" + server.getPort());
        }

        private ResponseHeader header() {
            return ResponseHeader.newBuilder().setRevision(id).setRaftTerm(term).build();
        }

        private final class Kv extends KVGrpc.KVImplBase {
            @Override
            public void range(RangeRequest request, StreamObserver<RangeResponse> answers) {
                if (answersReads) {
                    answers.onNext(RangeResponse.newBuilder().setHeader(header()).build());
                    answers.onCompleted();
                    reads.incrementAndGet();
                }
            }

            @Override
            public void put(PutRequest request, StreamObserver<PutResponse> answers) {
                puts.incrementAndGet();
                if (answersWrites) {
                    answers.onNext(PutResponse.newBuilder().setHeader(header()).build());
                    answers.onCompleted();
                }
            }
        }

        private final class Watches extends WatchGrpc.WatchImplBase {
            @Override
            public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> answers) {
                return new StreamObserver<>() {
                    @Override
                    public void onNext(WatchRequest request) {
                        watches.add(request.getCreateRequest().getStartRevision());
                    }

                    @Override
                    public void onError(Throwable failure) {}

                    @Override
                    public void onCompleted() {}
                };
            }
        }
    }

    private static final class Ignoring implements WatchListener {
        @Override
        public void onEvents(long revision, List<Event> events) {}

        @Override
        public void onProgress(long revision) {}

        @Override
        public void onClosed(long compactRevision, @Nullable EtcdException reason) {}
    }
}
