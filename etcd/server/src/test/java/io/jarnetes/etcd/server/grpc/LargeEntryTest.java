package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LargeEntryTest {
    @Test
    void anEntryThatPeersCouldNotReceiveIsRefused(@TempDir Path dir) throws Exception {
        Place place = Place.free(dir);

        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", place.client().getPort())
                        .usePlaintext()
                        .build();
        try (var _ = Server.start(OURS.inJvm("-Xmx128m"), place, "--max-request-bytes=20000000")) {
            var kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
            assertThatThrownBy(() -> kv.put(put(16 << 20)))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
            assertThat(kv.put(put(3 << 20)).getHeader().getRevision()).isEqualTo(2);
        } finally {
            channel.shutdownNow();
        }
    }

    private static PutRequest put(int bytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
    }
}
