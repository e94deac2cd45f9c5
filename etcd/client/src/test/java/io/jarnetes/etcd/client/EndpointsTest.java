package io.jarnetes.etcd.client;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.ErrorTexts;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.tests.support.TestPorts;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Members that accept connections but don't serve requests, as etcd does until it has a leader. */
class EndpointsTest {
    private static final byte[] A = Keys.utf8("a");

    private final AtomicInteger puts = new AtomicInteger();
    private final MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

    @AfterEach
    void stop() throws InterruptedException {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    @Test
    void waitingCallsGoToTheFirstMemberThatConnects() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            int port = TestPorts.take(1).getFirst();
            var config =
                    EtcdClientConfig.of(List.of(uri(silent.getLocalPort()), uri(port)), null)
                            .withRequestTimeout(Duration.ofMinutes(5));
            try (EtcdClient client = new EtcdClient(config, loops)) {
                Recorder watcher = new Recorder();
                client.watch().start(WatchOptions.key(A), watcher);
                var put = client.kv().put(A, A);
                // Both calls wait for the silent member, which accepted their connections.
                silent.setSoTimeout(10_000);
                Socket held = silent.accept();
                assertThat(put).isNotDone();
                Server server = serve(port);
                try (held) {
                    assertThat(put.get(30, TimeUnit.SECONDS).header().revision()).isEqualTo(7);
                    assertThat(watcher.created.get(30, TimeUnit.SECONDS)).isEqualTo(7);
                } finally {
                    server.shutdownNow().awaitTermination();
                }
            }
        }
    }

    @Test
    void aWriteThatALearnerRefusesIsRepeatedIfThereAreOtherEndpoints() throws Exception {
        try (FakeMember member = new FakeMember();
                EtcdClient client =
                        new EtcdClient(
                                EtcdClientConfig.of(List.of(member.url, member.url), null)
                                        .withRequestTimeout(Duration.ofMinutes(5)),
                                loops)) {
            var put = client.kv().put(A, A);
            member.puts.next().end(Status.FAILED_PRECONDITION.withDescription(ErrorTexts.LEARNER));
            member.puts.next().answer(PutResponse.getDefaultInstance());

            assertThat(put).succeedsWithin(Duration.ofMinutes(1));
        }
    }

    /** A cancelled write must not happen later. */
    @Test
    void aCallThatIsCancelledWhileItWaitsIsNeverSent() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            int port = TestPorts.take(1).getFirst();
            var config =
                    EtcdClientConfig.of(List.of(uri(silent.getLocalPort()), uri(port)), null)
                            .withRequestTimeout(Duration.ofMinutes(5));
            try (EtcdClient client = new EtcdClient(config, loops)) {
                assertThat(client.kv().put(A, A).cancel(false)).isTrue();
                var put = client.kv().put(A, A);
                Server server = serve(port);
                try {
                    put.get(30, TimeUnit.SECONDS);
                    assertThat(puts).hasValue(1);
                } finally {
                    server.shutdownNow().awaitTermination();
                }
            }
        }
    }

    @Test
    void aCallThatNoMemberAcceptsTimesOut() throws Exception {
        try (ServerSocket one = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
                ServerSocket other = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            var config =
                    EtcdClientConfig.of(
                                    List.of(uri(one.getLocalPort()), uri(other.getLocalPort())),
                                    null)
                            .withRequestTimeout(Duration.ofMillis(50));
            try (EtcdClient client = new EtcdClient(config, loops)) {
                assertThat(client.kv().put(A, A))
                        .failsWithin(Duration.ofSeconds(30))
                        .withThrowableThat()
                        .havingCause()
                        .isInstanceOfSatisfying(
                                EtcdException.class,
                                e -> assertThat(e.code()).isEqualTo(Code.DEADLINE_EXCEEDED));
            }
        }
    }

    /** A closed client leaves nothing running. */
    @Test
    void aWatchEndsWithItsClient() throws Exception {
        int port = TestPorts.take(1).getFirst();
        Server server = serve(port);
        try (EtcdClient client =
                new EtcdClient(EtcdClientConfig.of(List.of(uri(port)), null), loops)) {
            Recorder watcher = new Recorder();
            client.watch().start(WatchOptions.key(A), watcher);
            assertThat(watcher.created.get(30, TimeUnit.SECONDS)).isEqualTo(7);
            assertThat(await(client.kv().put(A, A)).header().revision()).isEqualTo(7);
            client.close();
            assertThat(watcher.closed.get(30, TimeUnit.SECONDS)).isNotNull();
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }

    /**
     * Otherwise only the event loop would know of the failure, and the watch would stay silent for
     * ever.
     */
    @Test
    void aFailingListenerIsToldThatItsWatchEnded() throws Exception {
        int port = TestPorts.take(1).getFirst();
        Server server = serve(port);
        try (EtcdClient client =
                new EtcdClient(EtcdClientConfig.of(List.of(uri(port)), null), loops)) {
            Error error = new StackOverflowError();
            Recorder watcher =
                    new Recorder() {
                        @Override
                        public void onCreated(long revision) {
                            throw error;
                        }
                    };
            client.watch().start(WatchOptions.key(A), watcher);
            assertThat(watcher.closed.get(30, TimeUnit.SECONDS)).hasCause(error);
        } finally {
            server.shutdownNow().awaitTermination();
        }
    }

    private static URI uri(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    private Server serve(int port) throws Exception {
        ResponseHeader header = ResponseHeader.newBuilder().setRevision(7).build();
        return NettyServerBuilder.forAddress(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), port))
                .addService(
                        new KVGrpc.KVImplBase() {
                            @Override
                            public void put(
                                    PutRequest request, StreamObserver<PutResponse> answers) {
                                puts.incrementAndGet();
                                answers.onNext(PutResponse.newBuilder().setHeader(header).build());
                                answers.onCompleted();
                            }
                        })
                .addService(
                        new WatchGrpc.WatchImplBase() {
                            @Override
                            public StreamObserver<WatchRequest> watch(
                                    StreamObserver<WatchResponse> answers) {
                                return new Created(answers, header);
                            }
                        })
                .build()
                .start();
    }

    private record Created(StreamObserver<WatchResponse> answers, ResponseHeader header)
            implements StreamObserver<WatchRequest> {
        @Override
        public void onNext(WatchRequest request) {
            answers.onNext(WatchResponse.newBuilder().setHeader(header).setCreated(true).build());
        }

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {
            answers.onCompleted();
        }
    }

    private static class Recorder implements WatchListener {
        private final CompletableFuture<Long> created = new CompletableFuture<>();
        private final CompletableFuture<@Nullable EtcdException> closed = new CompletableFuture<>();

        @Override
        public void onCreated(long revision) {
            created.complete(revision);
        }

        @Override
        public void onEvents(long revision, List<Event> events) {}

        @Override
        public void onProgress(long revision) {}

        @Override
        public void onClosed(long compactRevision, @Nullable EtcdException reason) {
            created.completeExceptionally(new IllegalStateException("closed", reason));
            closed.complete(reason);
        }
    }
}
