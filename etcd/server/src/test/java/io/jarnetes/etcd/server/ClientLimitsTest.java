package io.jarnetes.etcd.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthUserAddRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.rpc.MetadataKeys;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One client can fill neither a member's metrics nor its background pool. */
@Timeout(120)
class ClientLimitsTest {
    private TestCluster cluster;
    private ManagedChannel channel;

    @BeforeEach
    void start(@TempDir Path dir) throws Exception {
        cluster = TestCluster.plain(dir, 1).startAll();
        channel =
                NettyChannelBuilder.forAddress(
                                "127.0.0.1", cluster.endpoints().getFirst().getPort())
                        .usePlaintext()
                        .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        cluster.close();
    }

    private void read(String version) {
        Metadata headers = new Metadata();
        headers.put(MetadataKeys.CLIENT_API_VERSION, version);
        KVGrpc.newBlockingStub(channel)
                .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                .range(
                        RangeRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8("k"))
                                .setSerializable(true)
                                .build());
    }

    @Test
    void onlyTheFirstVersionsBecomeLabels() throws Exception {
        read("v".repeat(65));
        for (int i = 1; i <= 66; i++) {
            read("v" + i);
        }
        read("v1");
        try (InputStream metrics =
                cluster.endpoints().getFirst().resolve("/metrics").toURL().openStream()) {
            assertThat(new String(metrics.readAllBytes(), UTF_8).lines())
                    .filteredOn(line -> line.startsWith("etcd_server_client_requests_total{"))
                    .map(line -> line.replaceFirst(".*client_api_version=\"(\\w+)\".*}", "$1"))
                    .hasSize(65)
                    .contains("v1 2", "v64 1", "unknown 3");
        }
    }

    @Test
    void passwordsWaitOutsideThePoolThatServesWatchers() {
        int passwords = 50;
        var pool = (ThreadPoolExecutor) cluster.runtime().background();
        CompletableFuture<Void> release = new CompletableFuture<>();
        read("connected");
        try {
            for (int i = 0; i < pool.getMaximumPoolSize(); i++) {
                pool.execute(release::join);
            }
            for (int i = 0; i < passwords; i++) {
                var _ =
                        AuthGrpc.newFutureStub(channel)
                                .userAdd(
                                        AuthUserAddRequest.newBuilder()
                                                .setName("u")
                                                .setPassword("p")
                                                .build());
            }
            // A connection's requests are read in order.
            read("arrived");
            assertThat(pool.getQueue()).hasSizeLessThan(passwords / 2);
        } finally {
            release.complete(null);
        }
    }
}
