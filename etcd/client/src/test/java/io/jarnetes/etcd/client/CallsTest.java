package io.jarnetes.etcd.client;

import static io.jarnetes.etcd.client.EtcdClient.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.grpc.Status;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.client.grpc.MemberCall;
import io.jarnetes.etcd.client.kv.Keys;
import io.jarnetes.etcd.client.kv.Op;
import io.jarnetes.etcd.client.kv.OpResult;
import io.jarnetes.etcd.client.kv.RangeOptions;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.etcd.rpc.wire.Code;
import io.jarnetes.etcd.rpc.wire.Retries;
import io.jarnetes.tests.support.TestPorts;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Unary calls and their failures, against grpc-java's server and plain sockets. */
class CallsTest {
    private static final byte[] A = Keys.utf8("a");
    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final PutResponse DONE = PutResponse.getDefaultInstance();

    /** An empty frame of settings, with which a server greets. */
    private static final byte[] SETTINGS = {0, 0, 0, 4, 0, 0, 0, 0, 0};

    /** Says that the server has begun no call, and takes none. */
    private static final byte[] GO_AWAY = {0, 0, 8, 7, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    private static final byte[] PING = {0, 0, 8, 6, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0};

    /** Ends the first call with nothing but the HTTP status 404. */
    private static final byte[] NOT_FOUND = {0, 0, 1, 1, 5, 0, 0, 0, 1, (byte) 0x8d};

    private final MultiThreadIoEventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final FakeMember member;
    private final EtcdClient client;

    CallsTest() throws IOException {
        member = new FakeMember();
        client = clientOf(member.url);
    }

    @AfterEach
    void stop() throws InterruptedException {
        client.close();
        member.close();
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    private EtcdClient clientOf(URI url) {
        return new EtcdClient(
                EtcdClientConfig.of(List.of(url), null).withRequestTimeout(MINUTE), loops);
    }

    private static EtcdException failure(CompletableFuture<?> future) {
        return Objects.requireNonNull(
                catchThrowableOfType(EtcdException.class, () -> await(future)));
    }

    /** More calls than may be open at once, and more bytes than fit into any window. */
    @Test
    void concurrentCallsOfAllSizesGetTheirOwnAnswers() throws Exception {
        Random random = new Random(1);
        List<byte[]> values = new ArrayList<>();
        List<CompletableFuture<OpResult.Put>> results = new ArrayList<>();
        for (int i = 0; i < 200; i++) {
            byte[] value = new byte[random.nextInt(1 << random.nextInt(23))];
            random.nextBytes(value);
            values.add(value);
            results.add(client.kv().put(new Op.Put(A, value, 0, true, false, false)));
        }
        for (int i = 0; i < values.size(); i++) {
            var put = member.puts.next();
            put.answer(
                    PutResponse.newBuilder()
                            .setPrevKv(KeyValue.newBuilder().setValue(put.request().getValue()))
                            .build());
        }
        for (int i = 0; i < values.size(); i++) {
            assertThat(Objects.requireNonNull(await(results.get(i)).previous()).value())
                    .isEqualTo(values.get(i));
        }
    }

    @Test
    void anErrorKeepsItsCodeAndText() throws Exception {
        var put = client.kv().put(A, A);
        member.puts.next().end(Status.NOT_FOUND.withDescription("100 % schön\nund 😀"));
        assertThat(failure(put)).hasMessage("100 % schön\nund 😀");
        assertThat(failure(put).code()).isEqualTo(Code.NOT_FOUND);
    }

    @Test
    void onlyARequestThatGoWouldNotSendIsRefusedInGosWords() throws Exception {
        Status refusal = Status.RESOURCE_EXHAUSTED.withDescription("over the member's limit");
        var small = client.kv().put(A, new byte[2_097_145]);
        member.puts.next().end(refusal);
        assertThat(failure(small)).hasMessage("over the member's limit");

        var large = client.kv().put(A, new byte[2_097_146]);
        member.puts.next().end(refusal);
        assertThat(failure(large))
                .hasMessage("trying to send message larger than max (2097153 vs. 2097152)");
    }

    @Test
    void anUnavailableMemberIsAskedAgainToReadButNotToWrite() throws Exception {
        var get = client.kv().get(A);
        member.ranges.next().end(Status.UNAVAILABLE);
        member.ranges.next().answer(RangeResponse.newBuilder().setCount(3).build());
        assertThat(await(get).count()).isEqualTo(3);

        var put = client.kv().put(A, A);
        member.puts.next().end(Status.UNAVAILABLE);
        assertThat(failure(put).code()).isEqualTo(Code.UNAVAILABLE);
    }

    @Test
    void aCancelledCallEndsAtTheMember() throws Exception {
        var put = client.kv().put(A, A);
        var open = member.puts.next();
        put.cancel(false);
        assertThat(open.cancelled()).succeedsWithin(MINUTE);
    }

    @Test
    void aCallWithoutAnAnswerTimesOut() {
        var put = client.kv().withTimeout(Duration.ofMillis(200)).put(A, A);
        assertThat(failure(put).code()).isEqualTo(Code.DEADLINE_EXCEEDED);
    }

    @Test
    void aStoppingMemberFinishesItsCalls() throws Exception {
        var put = client.kv().put(A, A);
        var open = member.puts.next();
        member.server.shutdown();
        open.answer(DONE);
        assertThat(put).succeedsWithin(MINUTE);
        assertThat(member.server.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
    }

    /** The member may have done it. */
    @Test
    void aWriteIsNotRepeatedWhenItsConnectionIsLost() throws Exception {
        try (ServerSocket server = listen();
                EtcdClient direct = clientOf(urlOf(server))) {
            var put = direct.kv().put(A, Keys.utf8("~"));
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(SETTINGS);
                readUpTo(socket, '~');
            }
            assertThat(failure(put)).hasMessageStartingWith("lost the connection to etcd at");
        }
    }

    @Test
    void aWriteIsRepeatedIfTheMemberSaysThatItNeverBegan() throws Exception {
        try (ServerSocket server = listen();
                EtcdClient direct = clientOf(urlOf(server))) {
            var put = direct.kv().put(A, Keys.utf8("~"));
            try (Socket first = server.accept()) {
                first.getOutputStream().write(SETTINGS);
                readUpTo(first, '~');
                first.getOutputStream().write(GO_AWAY);
                try (Socket second = server.accept()) {
                    second.getOutputStream().write(SETTINGS);
                    readUpTo(second, '~');
                    assertThat(put).isNotDone();
                }
            }
        }
    }

    /** A slow machine only makes the pauses longer. */
    @Test
    void aMemberThatSendsEveryConnectionAwayIsNotDialedInALoop() throws Exception {
        byte[] both =
                ByteBuffer.allocate(SETTINGS.length + GO_AWAY.length)
                        .put(SETTINGS)
                        .put(GO_AWAY)
                        .array();
        try (ServerSocket server = listen();
                EtcdClient direct = clientOf(urlOf(server))) {
            long began = System.nanoTime();
            var put = direct.kv().put(A, A);
            for (int i = 0; i <= 10; i++) {
                try (Socket socket = server.accept()) {
                    socket.getOutputStream().write(both);
                    socket.getInputStream().readAllBytes();
                }
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .isGreaterThan(Duration.ofMillis(200));
            assertThat(put).isNotDone();
        }
    }

    @Test
    @Tag("slow")
    void aSilentMemberIsPingedAndThenGivenUp() throws Exception {
        try (ServerSocket server = listen();
                EtcdClient direct =
                        new EtcdClient(
                                new EtcdClientConfig(
                                        List.of(urlOf(server)),
                                        null,
                                        MINUTE,
                                        Duration.ofMillis(10)),
                                loops)) {
            var put = direct.kv().put(A, A);
            try (Socket socket = server.accept()) {
                socket.setSoTimeout((int) MINUTE.toMillis());
                socket.getOutputStream().write(SETTINGS);
                assertThat(socket.getInputStream().readAllBytes()).endsWith(PING);
            }
            assertThat(failure(put)).hasMessageEndingWith("the member doesn't answer pings");
        }
    }

    @Test
    void theErrorSaysThatAServerDoesNotSpeakGrpc() throws Exception {
        try (ServerSocket server = listen();
                EtcdClient direct = clientOf(urlOf(server))) {
            var put = direct.kv().put(A, Keys.utf8("~"));
            try (Socket socket = server.accept()) {
                socket.getOutputStream().write(SETTINGS);
                readUpTo(socket, '~');
                socket.getOutputStream().write(NOT_FOUND);
                assertThat(failure(put))
                        .hasMessageStartingWith(
                                "unexpected HTTP status code received from server: 404");
                assertThat(failure(put).code()).isEqualTo(Code.UNIMPLEMENTED);
            }
        }
    }

    @Test
    void theErrorSaysThatAServerDoesNotSpeakHttp2() throws Exception {
        try (ServerSocket server = listen();
                EtcdClient direct = clientOf(urlOf(server));
                RangeParts parts = direct.kv().stream(RangeOptions.key(A));
                Socket socket = server.accept()) {
            socket.getOutputStream().write(Keys.utf8("HTTP/1.1 400 Bad Request\r\n\r\n"));
            assertThatThrownBy(parts::next).hasMessageContaining("the answer isn't HTTP/2");
        }
    }

    @Test
    void aCallWhoseResponseCannotBeTakenIsNotRepeated() throws Exception {
        CompletableFuture<Status> end = new CompletableFuture<>();
        MemberCall.Listener<PutResponse> listener =
                new MemberCall.Listener<>() {
                    @Override
                    public void onMessage(PutResponse response) {
                        throw new OutOfMemoryError("too large");
                    }

                    @Override
                    public void onClose(Status status, boolean sent) {
                        end.complete(status);
                    }
                };
        try (Endpoints endpoints = new Endpoints(List.of(member.url), null, MINUTE, loops.next())) {
            endpoints.start(
                    KVGrpc.getPutMethod(),
                    PutRequest.getDefaultInstance(),
                    MemberCall.Options.DEFAULT,
                    listener);
            member.puts.next().answer(DONE);
            Status status = end.get(1, TimeUnit.MINUTES);
            assertThat(status.getCause()).isInstanceOf(OutOfMemoryError.class);
            assertThat(new Calls(endpoints, MINUTE).mayReopen(status)).isFalse();
        }
    }

    @Test
    void theErrorNamesAMemberThatRefusesConnections() {
        int port = TestPorts.take(1).getFirst();
        try (EtcdClient lost = clientOf(URI.create("http://127.0.0.1:" + port))) {
            // All attempts are made, but the pauses between them don't grow.
            Calls calls = new Calls(lost.calls().endpoints(), MINUTE, _ -> Retries.pauseMillis(0));
            assertThat(failure(new KvClient(calls).get(A)))
                    .hasMessageStartingWith("can't connect to etcd at 127.0.0.1:" + port);
        }
    }

    @Test
    void aMemberIsFoundByName() throws Exception {
        try (EtcdClient named = clientOf(URI.create("http://localhost:" + member.url.getPort()))) {
            var put = named.kv().put(A, A);
            member.puts.next().answer(DONE);
            assertThat(put).succeedsWithin(MINUTE);
        }
    }

    private static ServerSocket listen() throws IOException {
        ServerSocket server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        server.setSoTimeout((int) MINUTE.toMillis());
        return server;
    }

    private static URI urlOf(ServerSocket server) {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    private static void readUpTo(Socket socket, char last) throws IOException {
        socket.setSoTimeout((int) MINUTE.toMillis());
        for (int read = 0; read != last; read = socket.getInputStream().read()) {
            assertThat(read).as("the client has closed the connection").isNotNegative();
        }
    }
}
