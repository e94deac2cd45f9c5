package io.jarnetes.etcd.server.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.BytesValue;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.rpc.RandomFrames;
import io.jarnetes.etcd.rpc.wire.FrameWriter;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.rpc.wire.RequestEncoder;
import io.jarnetes.etcd.server.budget.MemoryBudget;
import io.jarnetes.tests.support.RandomInput;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The server with a client that sends {@link RandomFrames}. */
@Tag("random")
class ServerRandomFramesTest {
    @Test
    void everyCallEndsOnceAndEveryDisconnectIsExplained() {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < RandomFrames.SEEDS; seed++) {
            List<Echo> calls = new ArrayList<>();
            EmbeddedChannel channel = connect(calls);
            for (byte[] piece : RandomFrames.ofClient(seed, "/test/Manual")) {
                if (channel.isOpen()) {
                    channel.writeInbound(Unpooled.wrappedBuffer(piece));
                }
            }
            List<Integer> types = sentTypes(channel);
            assertThat(types.contains(Http2.GO_AWAY))
                    .as("GOAWAY, seed %d", seed)
                    .isEqualTo(!channel.isOpen());
            channel.finishAndReleaseAll();
            for (Echo call : calls) {
                assertThat(String.join(" ", call.events))
                        .as("seed %d", seed)
                        .matches("(message )*(half complete|(half )?cancel)");
                seen.addAll(call.events);
            }
        }
        assertThat(seen).contains("message", "complete", "cancel");
    }

    @Test
    void damagedHeaderBlocksEndAtMostTheConnection() {
        byte[] usual =
                new RequestEncoder(false, "localhost")
                        .encode("/test/Manual", Map.of("token", "t"), 1_000_000);
        byte[] huffman = HexFormat.of().parseHex("3f8101828684418cf1e3c2e5f23a6ba0ab90f4ffbe");
        RandomInput.ofBytes("HPACK", List.of(usual, huffman))
                .feed(
                        1_000,
                        block -> {
                            EmbeddedChannel channel = connect(new ArrayList<>());
                            FrameWriter client =
                                    new FrameWriter() {
                                        @Override
                                        protected void write(byte[] frames, int length) {
                                            if (channel.isOpen()) {
                                                channel.writeInbound(
                                                        Unpooled.copiedBuffer(frames, 0, length));
                                            }
                                        }
                                    };
                            client.headers(1, block, false);
                            client.headers(3, block, true);
                            client.flush();
                            assertThat(sentTypes(channel).contains(Http2.GO_AWAY))
                                    .isEqualTo(!channel.isOpen());
                            channel.finishAndReleaseAll();
                        });
    }

    private static EmbeddedChannel connect(List<Echo> calls) {
        ServerServiceDefinition service =
                ServerServiceDefinition.builder("test")
                        .addMethod(
                                EchoServer.MANUAL,
                                (call, _) -> {
                                    call.request(1);
                                    calls.add(new Echo(call));
                                    return calls.getLast();
                                })
                        .build();
        ServerContext server =
                new ServerContext(
                        new Methods(List.of(service)),
                        EchoServer.LIMITS,
                        Traffic.UNCOUNTED,
                        null,
                        Log.none());
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.freezeTime();
        channel.pipeline()
                .addLast(
                        new GrpcConnection(
                                channel, server, MemoryBudget.ofHeap().connect(_ -> {})));
        return channel;
    }

    /** Fails unless the server has sent whole frames. */
    private static List<Integer> sentTypes(EmbeddedChannel channel) {
        ByteBuf all = Unpooled.buffer();
        channel.outboundMessages().forEach(piece -> all.writeBytes((ByteBuf) piece));
        List<Integer> types = new ArrayList<>();
        while (all.isReadable()) {
            int length = all.readUnsignedMedium();
            types.add((int) all.readByte());
            all.skipBytes(5 + length);
        }
        return types;
    }

    private static final class Echo extends ServerCall.Listener<BytesValue> {
        private final List<String> events = new ArrayList<>();
        private final ServerCall<BytesValue, BytesValue> call;

        Echo(ServerCall<BytesValue, BytesValue> call) {
            this.call = call;
        }

        @Override
        public void onMessage(BytesValue message) {
            events.add("message");
            call.sendMessage(message);
            call.request(1);
        }

        @Override
        public void onHalfClose() {
            events.add("half");
            call.close(Status.OK, new Metadata());
        }

        @Override
        public void onCancel() {
            events.add("cancel");
        }

        @Override
        public void onComplete() {
            events.add("complete");
        }
    }
}
