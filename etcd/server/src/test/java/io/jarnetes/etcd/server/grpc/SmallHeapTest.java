package io.jarnetes.etcd.server.grpc;

import static io.jarnetes.etcd.server.start.ServerProgram.OURS;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.HeaderTable;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.server.start.Place;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * A member with a heap of 256 MiB and 30 MB of keys. In each test, clients ask it to hold more than
 * its heap; while they are still connected, it must serve another client.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SmallHeapTest {
    private static final int KEYS = 30;
    private static final String ALL = "key: 'k' range_end: 'l'";
    private static final String ALL_JSON = "{\"key\":\"aw==\",\"range_end\":\"bA==\"}";

    private final List<Socket> clients = new ArrayList<>();
    private Server member;
    private int port;
    private ManagedChannel channel;

    @BeforeAll
    void start(@TempDir Path dir) throws Exception {
        Place place = Place.free(dir);
        member = Server.start(OURS.inJvm("-Xmx256m", "-XX:+ExitOnOutOfMemoryError"), place);
        port = place.client().getPort();
        channel =
                NettyChannelBuilder.forAddress("127.0.0.1", port)
                        .usePlaintext()
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
        for (int i = 0; i < KEYS; i++) {
            put("k" + i, 1_000_000);
        }
    }

    @AfterEach
    void anotherClientIsServed() throws Exception {
        put("other", 100_000);
        assertThat(kv().range(TextFormat.parse("key: 'k0'", RangeRequest.class)).getCount())
                .isOne();
        assertThat(member.log()).doesNotContain("OutOf", "failed to handle");
        for (Socket client : clients) {
            leave(client);
        }
        clients.clear();
    }

    /**
     * Waits for the member to close its end, or the next test would find the memory still taken.
     */
    private static void leave(Socket client) throws IOException {
        try (client) {
            client.shutdownOutput();
            client.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException _) {
            // The member has closed it already.
        }
    }

    @AfterAll
    void stop() throws InterruptedException {
        member.close();
        channel.shutdownNow();
    }

    private KVGrpc.KVBlockingStub kv() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES);
    }

    private void put(String key, int bytes) {
        kv().put(
                        PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(key))
                                .setValue(ByteString.copyFrom(new byte[bytes]))
                                .build());
    }

    private RawClient connect() throws Exception {
        RawClient client = new RawClient(port);
        clients.add(client.socket());
        return client;
    }

    private Socket http(String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        clients.add(socket);
        socket.setSoTimeout(60_000);
        try {
            socket.getOutputStream().write(text.getBytes(UTF_8));
        } catch (SocketException _) {
            // The member has closed it to free memory.
        }
        return socket;
    }

    private static String post(String path, String body) {
        return "POST /v3/"
                + path
                + " HTTP/1.1\r\nHost: a\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n"
                + body;
    }

    private static String status(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), UTF_8);
    }

    @Test
    void unreadRanges() throws Exception {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 12; i++) {
            RawClient client = connect();
            client.begin(1, "/etcdserverpb.KV/Range");
            client.data(1, RawClient.framed(TextFormat.parse(ALL, RangeRequest.class)), true);
            answers.add(client.await("HEADERS|END"));
        }
        assertThat(answers)
                .anyMatch(answer -> answer.startsWith("HEADERS"))
                .anyMatch(answer ->
                        answer.contains("grpc-status=14 grpc-message=etcdserver: the memory"));
    }

    @Test
    void unreadRangesOfTheGateway() throws Exception {
        List<String> answers = new ArrayList<>();
        for (int i = 0; i < 8; i++) {
            answers.add(status(http(post("kv/range", ALL_JSON))));
        }
        assertThat(answers).contains("HTTP/1.1 503");
    }

    @Test
    void unreadWatchesDoNotStopAnother() throws Exception {
        WatchRequest request =
                TextFormat.parse(
                        "create_request { start_revision: 1 " + ALL + " }", WatchRequest.class);
        for (int i = 0; i < 12; i++) {
            RawClient client = connect();
            client.begin(1, "/etcdserverpb.Watch/Watch");
            client.data(1, RawClient.framed(request), false);
            client.await("DATA 1 of 16384");
        }
        var watch =
                WatchGrpc.newBlockingV2Stub(channel).withDeadlineAfter(1, TimeUnit.MINUTES).watch();
        watch.write(request);
        List<Long> revisions = new ArrayList<>();
        while (revisions.size() < KEYS) {
            watch.read()
                    .getEventsList()
                    .forEach(event -> revisions.add(event.getKv().getModRevision()));
        }
        watch.cancel("done", null);
        assertThat(revisions).isEqualTo(LongStream.range(2, 2 + KEYS).boxed().toList());
    }

    @Test
    void unfinishedRequests() throws Exception {
        RawClient client = connect();
        for (int stream = 1; stream < 600; stream += 2) {
            client.begin(stream, "/etcdserverpb.KV/Put");
            client.send(stream, Framing.prefixed(1_500_000, 400_000));
        }
        assertThat(client.await("END")).contains("grpc-status=14");
    }

    @Test
    void unfinishedHeaders() throws Exception {
        for (int i = 0; i < 30; i++) {
            http("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(100_000));
        }
        Eventually.until(
                "a connection to be closed",
                () -> member.log().contains("closed a client's connection"));
    }

    @Test
    void aHeaderThatIsRepeatedFromTheTable() throws Exception {
        HeaderTable table = new HeaderTable();
        ByteArrayOutputStream block = table.block();
        for (int i = 0; i < 3800; i++) {
            table.repeated(block, "token", "v".repeat(4000));
        }
        for (int i = 0; i < 24; i++) {
            RawClient client = connect();
            client.write((byte) Http2.HEADERS, Http2.END_HEADERS, 1, block.toByteArray());
            assertThat(client.read()).isEqualTo("RESET 1 PROTOCOL_ERROR");
        }
    }

    @Test
    void aTransactionThatRepeatsALargeRange() throws Exception {
        String ops =
                ("success { request_range { " + ALL + " } }").repeat(20)
                        + "success { request_put { key: 'written' } }";
        assertThatThrownBy(() -> kv().txn(TextFormat.parse(ops, TxnRequest.class)))
                .hasMessageStartingWith("RESOURCE_EXHAUSTED: etcdserver: the request was executed");
        assertThat(kv().range(TextFormat.parse("key: 'written'", RangeRequest.class)).getCount())
                .isOne();
    }

    @Test
    void manyTransactionsWithALargeRange() throws Exception {
        byte[] txn =
                RawClient.framed(
                        TextFormat.parse(
                                "success { request_range { "
                                        + ALL
                                        + " } } success { request_put { key: 'x' } }",
                                TxnRequest.class));
        RawClient client = connect();
        for (int stream = 1; stream < 32; stream += 2) {
            client.begin(stream, "/etcdserverpb.KV/Txn");
            client.data(stream, txn, true);
        }
        assertThat(client.await("END")).contains("memory");
    }

    @Test
    void aRevisionThatIsTooLargeForOneMessageArrivesInFragments() throws Exception {
        int keys = 46;
        for (int i = 0; i < keys; i++) {
            put("d" + i, 1_000_000);
        }
        String range = "key: 'd' range_end: 'e'";
        var watch =
                WatchGrpc.newBlockingV2Stub(channel).withDeadlineAfter(1, TimeUnit.MINUTES).watch();
        for (boolean fragment : List.of(false, true)) {
            watch.write(
                    TextFormat.parse(
                            "create_request { prev_kv: true fragment: "
                                    + fragment
                                    + " "
                                    + range
                                    + " }",
                            WatchRequest.class));
            assertThat(watch.read().getCreated()).isTrue();
        }
        kv().deleteRange(TextFormat.parse(range, DeleteRangeRequest.class));
        String reason = "";
        for (int events = 0; events < keys || reason.isEmpty(); ) {
            WatchResponse response = watch.read();
            events += response.getEventsCount();
            if (response.getWatchId() == 0) {
                reason = response.getCancelReason();
                assertThat(reason).endsWith("watch with fragments");
            } else {
                assertThat(response.getFragment()).isEqualTo(events < keys);
            }
        }
        watch.cancel("done", null);
    }

    @Test
    void jsonThatGrowsWhenItIsParsed() throws Exception {
        assertThat(status(http(post("kv/txn", "{\"success\":[" + "{},".repeat(700_000) + "{}]}"))))
                .isEqualTo("HTTP/1.1 400");
    }

    @Test
    void largeWritesDoNotPileUpInTheRaftLog() throws Exception {
        for (int i = 0; i < 300; i++) {
            put("a", 1_000_000);
        }
        assertThat(
                        kv().range(TextFormat.parse("key: 'a'", RangeRequest.class))
                                .getKvs(0)
                                .getVersion())
                .isEqualTo(300);
    }
}
