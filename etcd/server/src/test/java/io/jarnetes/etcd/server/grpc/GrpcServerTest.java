package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.server.grpc.EchoServer.ECHO;
import static io.jarnetes.etcd.server.grpc.EchoServer.FAIL;
import static io.jarnetes.etcd.server.grpc.EchoServer.text;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The server as grpc-java's client sees it. */
class GrpcServerTest {
    private static final CallOptions GZIP = CallOptions.DEFAULT.withCompression("gzip");

    private final EchoServer server;
    private final ManagedChannel channel;

    GrpcServerTest() throws IOException {
        server = new EchoServer(EchoServer.LIMITS);
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", server.port)
                        .usePlaintext()
                        .maxInboundMetadataSize(1 << 20)
                        .build();
    }

    @AfterEach
    void stop() {
        channel.shutdownNow();
        server.close();
    }

    private BytesValue call(MethodDescriptor<BytesValue, BytesValue> method, BytesValue request) {
        return ClientCalls.blockingUnaryCall(channel, method, CallOptions.DEFAULT, request);
    }

    /** More calls than may be open at once, and more bytes than fit into any window. */
    @Test
    void concurrentCallsOfAllSizesGetTheirOwnAnswers() throws Exception {
        // From now on the client knows the limit on calls.
        call(ECHO, text(""));
        Random random = new Random(1);
        List<BytesValue> requests = new ArrayList<>();
        List<Future<BytesValue>> responses = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            byte[] bytes = new byte[random.nextInt(1 << random.nextInt(22))];
            random.nextBytes(bytes);
            requests.add(BytesValue.of(ByteString.copyFrom(bytes)));
            responses.add(
                    ClientCalls.futureUnaryCall(
                            channel.newCall(ECHO, CallOptions.DEFAULT), requests.getLast()));
        }
        for (int i = 0; i < requests.size(); i++) {
            assertThat(responses.get(i).get(1, TimeUnit.MINUTES)).isEqualTo(requests.get(i));
        }
    }

    @Test
    void aRequestOverTheLimitIsRefusedAndTheConnectionGoesOn() {
        assertThatThrownBy(() -> call(ECHO, text("x".repeat(EchoServer.MAX_MESSAGE_BYTES))))
                .hasMessage(
                        "RESOURCE_EXHAUSTED: grpc: received message larger than max (3145733 vs. 3145728)");
        BytesValue largest = text("x".repeat(EchoServer.MAX_MESSAGE_BYTES - 5));
        assertThat(call(ECHO, largest)).isEqualTo(largest);
    }

    @Test
    void compressedRequestsAreReadUpToTheLimit() {
        BytesValue small = text("x".repeat(1000));
        assertThat(ClientCalls.blockingUnaryCall(channel, ECHO, GZIP, small)).isEqualTo(small);
        BytesValue large = text("x".repeat(EchoServer.MAX_MESSAGE_BYTES));
        assertThatThrownBy(() -> ClientCalls.blockingUnaryCall(channel, ECHO, GZIP, large))
                .hasMessageStartingWith(
                        "RESOURCE_EXHAUSTED: grpc: received message after decompression");
    }

    @Test
    void anErrorKeepsItsTextEvenIfThatTakesSeveralFrames() {
        for (String why : List.of("100 % schön\nund 😀", "long ".repeat(10_000) + "text")) {
            assertThatThrownBy(() -> call(FAIL, text(why))).hasMessage("NOT_FOUND: " + why);
        }
    }

    @Test
    void aServiceThatThrowsFailsOnlyItsCall() {
        assertThatThrownBy(() -> call(FAIL, text(""))).hasMessageStartingWith("UNKNOWN: ");
        assertThat(call(ECHO, text("a"))).isEqualTo(text("a"));
    }

    @Test
    void unknownMethodsAreRefusedInGosWords() {
        assertThatThrownBy(
                        () -> call(ECHO.toBuilder().setFullMethodName("test/No").build(), text("")))
                .hasMessage("UNIMPLEMENTED: unknown method No for service test");
        assertThatThrownBy(
                        () -> call(ECHO.toBuilder().setFullMethodName("no/Echo").build(), text("")))
                .hasMessage("UNIMPLEMENTED: unknown service no");
    }
}
