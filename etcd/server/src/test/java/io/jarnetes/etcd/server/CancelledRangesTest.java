package io.jarnetes.etcd.server;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.client.EtcdClient;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.tests.support.Eventually;
import java.net.URI;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Responses that clients no longer want, or can't receive, must not keep resources. */
final class CancelledRangesTest {
    private static final int KEYS = 200;
    private static final int VALUE_BYTES = 16_000;
    private static final int CALLS = 300;
    private static final long SEED = 11;

    @TempDir Path dir;

    @Test
    void cancelledAndTooLargeRangesReleaseTheirReadTransactions() throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            EtcdClient client = cluster.client();
            byte[] value = new byte[VALUE_BYTES];
            for (int i = 0; i < KEYS; i++) {
                await(client.kv().put(Keys.utf8("key-" + i), value));
            }
            URI url = cluster.config(0).urls().advertiseClient().getFirst();
            ManagedChannel channel =
                    NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                            .usePlaintext()
                            .maxInboundMessageSize(KEYS * VALUE_BYTES / 2)
                            .build();
            try {
                cancelSome(channel);
            } finally {
                channel.shutdownNow();
            }
            // A compaction waits until no earlier read is open, so it would hang if one was leaked.
            long revision = await(client.kv().put(Keys.utf8("key-0"), value)).header().revision();
            await(client.kv().compact(revision, true));
            EtcdMember member = cluster.server(0).member();
            BooleanSupplier gone = member.stores().backend().viewsGone();
            await(client.kv().put(Keys.utf8("key-0"), value));
            Eventually.until("the end of all earlier read transactions", gone::getAsBoolean);
            assertThat(await(client.kv().get(Keys.utf8("key-1"))).count()).isEqualTo(1);
        }
    }

    private static void cancelSome(ManagedChannel channel) throws Exception {
        Random random = new Random(SEED);
        ByteString all = ByteString.copyFrom(new byte[1]);
        for (int i = 0; i < CALLS; i++) {
            // The whole range is larger than the client's limit; a quarter of it isn't.
            RangeRequest request =
                    RangeRequest.newBuilder()
                            .setKey(all)
                            .setRangeEnd(all)
                            .setLimit(random.nextBoolean() ? 0 : KEYS / 4)
                            .setSerializable(random.nextBoolean())
                            .build();
            ListenableFuture<RangeResponse> answer = KVGrpc.newFutureStub(channel).range(request);
            if (random.nextInt(3) == 0) {
                try {
                    answer.get(random.nextInt(20), TimeUnit.MILLISECONDS);
                } catch (java.util.concurrent.TimeoutException
                        | java.util.concurrent.ExecutionException e) {
                    // The call was cancelled, or the response was too large.
                }
            }
            answer.cancel(true);
        }
    }
}
