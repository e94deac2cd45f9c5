package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCancelRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.server.TestCluster;
import io.jarnetes.tests.support.Eventually;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Watches through the grpc-proxy. */
class ProxyWatchTest extends ProxiedMember {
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
    @Tag("slow")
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
    void invalidWatchesAreRefusedInOrder() throws Exception {
        Received<WatchResponse> stream = new Received<>();
        StreamObserver<WatchRequest> requests = WatchGrpc.newStub(connect(proxy())).watch(stream);
        requests.onNext(watch("w", -1));
        requests.onNext(
                TextFormat.parse("create_request { key: 'b' range_end: 'a' }", WatchRequest.class));
        requests.onNext(watch("w", 0));
        assertThat(stream.next().getCancelReason()).endsWith("has been compacted");
        assertThat(stream.next().getCancelReason()).endsWith("range is empty");
        assertThat(stream.next().getCanceled()).isFalse();
    }

    @Test
    void aWatchFromThePastResumesWhereItWas() throws Exception {
        Received<WatchRequest> asked = new Received<>();
        Server member =
                NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                        .addService(
                                new KVGrpc.KVImplBase() {
                                    @Override
                                    public void range(
                                            RangeRequest request,
                                            StreamObserver<RangeResponse> to) {
                                        to.onNext(RangeResponse.getDefaultInstance());
                                        to.onCompleted();
                                    }
                                })
                        .addService(new LostAfterCreation(asked))
                        .build()
                        .start();
        try {
            WatchGrpc.newStub(connect(proxyOf(TestCluster.url("http", member.getPort()))))
                    .watch(new Received<>())
                    .onNext(watch("w", 5));
            assertThat(asked.next().getCreateRequest().getStartRevision()).isEqualTo(5);
            assertThat(asked.next().getCreateRequest().getStartRevision()).isEqualTo(5);
        } finally {
            member.shutdownNow();
        }
    }

    /** A member at revision 100 that fails before it has sent any event. */
    private static final class LostAfterCreation extends WatchGrpc.WatchImplBase {
        private final Received<WatchRequest> asked;

        LostAfterCreation(Received<WatchRequest> asked) {
            this.asked = asked;
        }

        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> to) {
            return new StreamObserver<>() {
                @Override
                public void onNext(WatchRequest request) {
                    asked.onNext(request);
                    to.onNext(
                            WatchResponse.newBuilder()
                                    .setCreated(true)
                                    .setHeader(ResponseHeader.newBuilder().setRevision(100))
                                    .build());
                    to.onError(Status.UNAVAILABLE.asException());
                }

                @Override
                public void onError(Throwable failure) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
