package io.jarnetes.etcd.access.client;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.etcd.access.rpc.BlockingCall;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** etcdctl's client and a member that takes only one call at a time. */
class RefusedStreamsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    /** SETTINGS with MAX_CONCURRENT_STREAMS = 1. */
    private static final String ONE_CALL = "000006040000000000000300000001";

    private final ServerSocket member = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    private final Client client =
            new Client(
                    new ClientConfig(
                            List.of("127.0.0.1:" + member.getLocalPort()),
                            LONG,
                            LONG,
                            LONG,
                            0,
                            0,
                            null,
                            null),
                    new ClientLog(OutputStream.nullOutputStream(), false, "test"));

    RefusedStreamsTest() throws IOException {
        Thread.ofPlatform().daemon().start(this::serve);
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        member.close();
    }

    /** Refuses the first call that has a request, and resets later ones with INTERNAL_ERROR. */
    private void serve() {
        try (Socket socket = member.accept()) {
            socket.getOutputStream().write(HexFormat.of().parseHex(ONE_CALL));
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.skipNBytes(Http2.PREFACE.length());
            while (true) {
                int lengthAndType = in.readInt();
                in.readByte();
                int stream = in.readInt();
                in.skipNBytes(lengthAndType >>> 8);
                if ((byte) lengthAndType == Http2.DATA) {
                    String reset =
                            "0000040300%08x%08x"
                                    .formatted(stream, stream == 1 ? Http2.REFUSED_STREAM : 2);
                    socket.getOutputStream().write(HexFormat.of().parseHex(reset));
                }
            }
        } catch (IOException _) {
            // The test is over.
        }
    }

    @Test
    void aRefusedWriteIsRepeated() {
        assertThatThrownBy(() ->
                        client.call(
                                Method.write("KV/Put", PutResponse.parser()),
                                PutRequest.getDefaultInstance(),
                                Deadline.in(LONG)))
                .hasMessageEndingWith("error code: 2");
    }

    @Test
    void aCallWaitsForRoom() {
        BlockingCall first = watch(LONG);
        assertThatThrownBy(() -> watch(Duration.ofMillis(10)))
                .hasMessageContaining("deadline exceeded");
        first.close();
        watch(LONG).close();
    }

    private BlockingCall watch(Duration limit) {
        return client.stream("Watch/Watch", false, Deadline.in(LONG), Deadline.in(limit));
    }
}
