package io.jarnetes.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.rpc.RandomFrames;
import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** etcdctl's connection with a member that sends {@link RandomFrames}, and then disconnects. */
class BlockingRandomFramesTest {
    private static final byte[] SETTINGS = HexFormat.of().parseHex("000000040000000000");
    private static final Duration LONG = Duration.ofMinutes(5);

    @Test
    void everyCallEndsAndNotByACrash() throws IOException {
        Set<String> seen = new HashSet<>();
        for (int seed = 0; seed < RandomFrames.SEEDS; seed++) {
            for (String end : ends(RandomFrames.ofServer(seed))) {
                assertThat(end)
                        .as("seed %d", seed)
                        .doesNotContain("java.", "context deadline exceeded", "keepalive");
                seen.add(end.replaceFirst("(?s):.*", ""));
            }
        }
        assertThat(seen).contains("OK", "INTERNAL", "UNAVAILABLE");
    }

    @Test
    void aHeaderBlockWithoutEndIsRefused() throws IOException {
        byte[] more =
                Arrays.copyOf(
                        HexFormat.of().parseHex("004000090000000001"), 9 + Http2.MAX_PAYLOAD_BYTES);
        List<byte[]> frames =
                new ArrayList<>(List.of(HexFormat.of().parseHex("000000010000000001")));
        frames.addAll(
                Collections.nCopies(Http2.MAX_HEADER_BYTES / Http2.MAX_PAYLOAD_BYTES + 1, more));
        assertThat(ends(frames)).allMatch(end -> end.endsWith("a header block is too large"));
    }

    /** How the calls end. The frames arrive once all calls have begun. */
    private static List<String> ends(List<byte[]> frames) throws IOException {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        InputStream gate =
                new InputStream() {
                    @Override
                    public int read() {
                        begun.join();
                        return -1;
                    }

                    @Override
                    public int read(byte[] into, int offset, int length) {
                        return read();
                    }
                };
        List<InputStream> parts =
                new ArrayList<>(List.of(new ByteArrayInputStream(SETTINGS), gate));
        frames.forEach(piece -> parts.add(new ByteArrayInputStream(piece)));
        Wire wire =
                new Wire(
                        new SequenceInputStream(Collections.enumeration(parts)),
                        OutputStream.nullOutputStream(),
                        () -> {},
                        false,
                        "localhost",
                        "");
        try (BlockingConnection connection =
                new BlockingConnection(wire, LONG, LONG, Deadline.in(LONG))) {
            List<BlockingCall> calls =
                    RandomFrames.STREAMS.stream()
                            .map(_ -> connection.start("/test/Manual", Map.of(), Deadline.in(LONG)))
                            .toList();
            calls.forEach(call -> call.send(new byte[0], false));
            begun.complete(null);
            return calls.stream().map(BlockingRandomFramesTest::end).toList();
        }
    }

    private static String end(BlockingCall call) {
        try (call) {
            while (call.receive() != null) {
                // Only the end matters.
            }
            return "OK";
        } catch (RpcException e) {
            return e.code() + ": " + e.description();
        }
    }
}
