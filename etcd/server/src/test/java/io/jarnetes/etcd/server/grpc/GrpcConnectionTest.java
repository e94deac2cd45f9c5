package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.server.grpc.EchoServer.text;
import static io.jarnetes.etcd.server.grpc.RawClient.framed;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Metadata;
import io.grpc.Status;
import io.jarnetes.etcd.server.grpc.EchoServer.Manual;
import io.jarnetes.tests.support.Eventually;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The server frame by frame. */
class GrpcConnectionTest {
    private static final String GRPC = ":status=200 content-type=application/grpc";

    /** With its prefix, this fills a frame. */
    private static final byte[] FULL_FRAME =
            framed(text("x".repeat(Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE - 8)));

    private final EchoServer server;
    private final RawClient client;

    GrpcConnectionTest() throws Exception {
        server = new EchoServer(new GrpcLimits(1 << 20, 2, Duration.ofHours(1)));
        client = new RawClient(server.port);
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        server.close();
    }

    private void expect(String... frames) throws Exception {
        for (String frame : frames) {
            assertThat(client.read()).isEqualTo(frame);
        }
    }

    private Manual begin(int stream, String... headers) throws Exception {
        client.begin(stream, "/test/Manual", headers);
        Manual service = server.manual();
        assertThat(service.event()).isEqualTo("ready");
        return service;
    }

    /** A whole call, which also shows that the server had nothing else to send before it. */
    private void echo(int stream) throws Exception {
        client.begin(stream, "/test/Echo");
        client.data(stream, framed(text("a")), true);
        expect(
                "HEADERS " + stream + " " + GRPC,
                "DATA " + stream + " of 8",
                "END " + stream + " grpc-status=0");
    }

    @Test
    void aCallWhoseWindowIsFullWaitsAndHoldsUpNoOther() throws Exception {
        client.initialWindow(10);
        expect("SETTINGS ack");
        Manual service = begin(1);
        service.call.sendMessage(text("x".repeat(40_000)));
        expect("HEADERS 1 " + GRPC, "DATA 1 of 10");
        assertThat(service.call.isReady()).isFalse();
        echo(3);

        client.widenWindow(1, 20_000);
        expect("DATA 1 of 16384", "DATA 1 of 3616");
        assertThat(service.event()).isEqualTo("ready");
        service.call.close(Status.OK, new Metadata());
        echo(5);

        client.initialWindow(65_535);
        expect(
                "SETTINGS ack",
                "DATA 1 of 16384",
                "DATA 1 of 3615",
                "END 1 grpc-status=0",
                "RESET 1 NO_ERROR");
        assertThat(service.event()).isEqualTo("complete");
    }

    @Test
    void whileTheConnectionsWindowIsFullOnlyDataWaits() throws Exception {
        client.initialWindow(1 << 20);
        expect("SETTINGS ack");
        begin(1).call.sendMessage(text("x".repeat(70_000)));
        expect(
                "HEADERS 1 " + GRPC,
                "DATA 1 of 16384",
                "DATA 1 of 16384",
                "DATA 1 of 16384",
                "DATA 1 of 16383");
        client.begin(3, "/test/Fail");
        client.data(3, framed(text("no")), true);
        expect("END 3 " + GRPC + " grpc-status=5 grpc-message=no");
        client.widenWindow(0, 10_000);
        expect("DATA 1 of 4474");
    }

    @Test
    void aClientMaySendMoreOnlyWhenTheServiceHasTakenItsRequests() throws Exception {
        Manual service = begin(1);
        for (int i = 0; i < 16; i++) {
            client.data(1, FULL_FRAME, false);
        }
        expect("WINDOW 0 +262144");
        echo(3);
        service.call.request(16);
        expect("WINDOW 1 +262144");
        client.data(1, new byte[0], true);
        for (int i = 0; i < 16; i++) {
            assertThat(service.event()).isEqualTo("message of 16376");
        }
        assertThat(service.event()).isEqualTo("half closed");
    }

    @Test
    void aClientThatDoesNotReadIsNotReadAndItsMemoryComesBack() throws Exception {
        long idle = server.runtime.memory().usedBytes();
        client.initialWindow(8);
        expect("SETTINGS ack");
        Manual service = begin(1);
        service.call.sendMessage(text("x".repeat(40_000)));
        expect("HEADERS 1 " + GRPC, "DATA 1 of 8");
        service.call.request(16);
        for (int i = 0; i < 16; i++) {
            client.data(1, FULL_FRAME, false);
        }
        expect("WINDOW 0 +262144");
        echo(3);
        assertThat(server.runtime.memory().usedBytes()).isGreaterThan(idle + 262_144);

        client.widenWindow(1, 10_000);
        expect("DATA 1 of 10000", "WINDOW 1 +262144");
        client.cancel(1);
        Eventually.until(
                "the call's memory to be free", () -> server.runtime.memory().usedBytes() == idle);
    }

    @Test
    void aClientThatIgnoresItsWindowLosesTheCall() throws Exception {
        Manual service = begin(1);
        for (int i = 0; i < 65; i++) {
            client.data(1, FULL_FRAME, false);
        }
        String more = "WINDOW 0 +262144";
        expect(more, more, more, more, "RESET 1 FLOW_CONTROL_ERROR");
        assertThat(service.event()).isEqualTo("cancelled");
    }

    @Test
    void callsOverTheLimitAreRefusedUntilOneEnds() throws Exception {
        Manual first = begin(1);
        Manual second = begin(3);
        client.begin(5, "/test/Echo");
        client.data(5, framed(text("a")), true);
        expect("RESET 5 REFUSED_STREAM");
        client.cancel(1);
        assertThat(first.event()).isEqualTo("cancelled");
        first.call.sendMessage(text("too late"));
        first.call.close(Status.OK, new Metadata());
        echo(7);
        client.close();
        assertThat(second.event()).isEqualTo("cancelled");
        assertThat(second.call.isCancelled()).isTrue();
    }

    @Test
    void eachCallEndsAtItsOwnDeadline() throws Exception {
        begin(1, "grpc-timeout", "99999999H");
        Manual hurried = begin(3, "grpc-timeout", "20m");
        expect("RESET 3 CANCEL");
        assertThat(hurried.event()).isEqualTo("cancelled");
        begin(5, "grpc-timeout", "1n");
        expect("RESET 5 CANCEL");
        echo(7);
    }

    @Test
    void requestsThatAreNotGrpcGetAStatusOfHttp() throws Exception {
        List<String> answers = new ArrayList<>();
        int stream = 1;
        for (String header :
                List.of(
                        "content-type text/plain",
                        ":method GET",
                        "grpc-timeout soon",
                        "grpc-encoding zstd")) {
            client.begin(stream, "/test/Echo", header.split(" ", -1));
            answers.add(client.read().replace(" content-type=application/grpc", ""));
            expect("RESET " + stream + " NO_ERROR");
            stream += 2;
        }
        assertThat(answers)
                .containsExactly(
                        "END 1 :status=415 grpc-status=3 grpc-message=invalid gRPC request content-type \"text/plain\"",
                        "END 3 :status=405 grpc-status=13 grpc-message=Received a HEADERS frame with :method \"GET\" which should be POST",
                        "END 5 :status=400 grpc-status=13 grpc-message=malformed grpc-timeout: \"soon\"",
                        "END 7 :status=200 grpc-status=12 grpc-message=grpc: Decompressor is not installed for grpc-encoding \"zstd\"");
    }

    @Test
    void aBrokenMessageEndsOnlyItsCall() throws Exception {
        client.begin(1, "/test/Echo");
        client.data(1, new byte[] {0, 0, 0, 0, 1, -1}, true);
        assertThat(client.read())
                .startsWith(
                        "END 1 "
                                + GRPC
                                + " grpc-status=13 grpc-message=grpc: error unmarshalling request");
        client.begin(3, "/test/Echo");
        client.data(3, new byte[] {0, 0, 0, 0, 9, 1}, true);
        expect("END 3 " + GRPC + " grpc-status=13 grpc-message=unexpected EOF");
        echo(5);
    }

    @Test
    void aStreamIdThatWasUsedBeforeEndsTheConnection() throws Exception {
        Manual service = begin(3);
        client.begin(1, "/test/Echo");
        expect("GOAWAY 3 PROTOCOL_ERROR received an illegal stream id: 1", RawClient.CLOSED);
        assertThat(service.event()).isEqualTo("cancelled");
    }

    @Test
    void aClientThatPingsTooOftenIsSentAway() throws Exception {
        for (int i = 0; i < 4; i++) {
            client.ping(i, false);
            expect("PING ack " + i);
        }
        expect("GOAWAY 0 ENHANCE_YOUR_CALM too_many_pings", RawClient.CLOSED);
    }

    @Test
    void aSilentClientIsPingedAndThenGivenUp() throws Exception {
        // The ping must not come before the settings are exchanged. No answer is ever on its way.
        GrpcLimits limits =
                EchoServer.LIMITS.withKeepAlive(Duration.ofSeconds(1), Duration.ofMillis(10));
        try (EchoServer impatient = new EchoServer(limits);
                RawClient silent = new RawClient(impatient.port)) {
            assertThat(silent.read()).isEqualTo("PING 0");
            assertThat(silent.read()).isEqualTo(RawClient.CLOSED);
        }
    }

    /** After the stop, a member closes the stores that its services use. */
    @Test
    void whenAStopReturnsTheServicesKnowThatTheirCallsAreOver() throws Exception {
        Manual open = begin(1);
        server.server.close(Duration.ZERO);
        assertThat(open.call.isCancelled()).isTrue();
    }

    @Test
    void aStopServesTheCallsThatWereOnTheirWay() throws Exception {
        Manual open = begin(1);
        Thread stop = Thread.ofPlatform().start(() -> server.server.close(Duration.ofMinutes(1)));
        expect("GOAWAY 2147483647 NO_ERROR graceful_stop", "PING 1");
        echo(3);
        client.ping(1, true);
        expect("GOAWAY 3 NO_ERROR graceful_stop");
        client.begin(5, "/test/Echo");
        expect("RESET 5 REFUSED_STREAM");
        open.call.close(Status.OK, new Metadata());
        expect("END 1 " + GRPC + " grpc-status=0", "RESET 1 NO_ERROR", RawClient.CLOSED);
        stop.join();
    }
}
