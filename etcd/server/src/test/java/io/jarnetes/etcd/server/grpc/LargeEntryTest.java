package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.server.EtcdMain;
import io.jarnetes.etcd.server.RunningProgram;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.JavaCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LargeEntryTest {
    @Test
    void anEntryThatPeersCouldNotReceiveIsRefused(@TempDir Path dir) throws Exception {
        RunningProgram.Place place = RunningProgram.Place.free(dir);
        List<String> command =
                JavaCommand.fromClassPath(List.of("-Xmx128m"), EtcdMain.class.getName());
        command.addAll(place.flags("--max-request-bytes=20000000"));
        Path log = dir.resolve("log");
        ManagedChannel channel =
                NettyChannelBuilder.forAddress("127.0.0.1", place.client().getPort())
                        .usePlaintext()
                        .build();
        Process member =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(log.toFile())
                        .start();
        try {
            Eventually.until(
                    "the member to serve",
                    () -> Files.readString(log).contains("serving client traffic"));
            var kv = KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
            assertThatThrownBy(() -> kv.put(put(16 << 20)))
                    .hasMessage("INVALID_ARGUMENT: etcdserver: request is too large");
            assertThat(kv.put(put(3 << 20)).getHeader().getRevision()).isEqualTo(2);
        } finally {
            channel.shutdownNow();
            member.destroyForcibly().waitFor();
        }
    }

    private static PutRequest put(int bytes) {
        return PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("k"))
                .setValue(ByteString.copyFrom(new byte[bytes]))
                .build();
    }
}
