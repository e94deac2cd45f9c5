package io.jarnetes.etcd.rpc;

import io.jarnetes.etcd.rpc.wire.FrameWriter;
import io.jarnetes.etcd.rpc.wire.Framing;
import io.jarnetes.etcd.rpc.wire.HeaderTable;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.jarnetes.etcd.rpc.wire.RequestEncoder;
import io.jarnetes.etcd.rpc.wire.Timeouts;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * What a faulty other side might send: the frames of three calls, mixed with frames that are out of
 * place, have extreme numbers or are damaged. A seed always gives the same bytes.
 */
public final class RandomFrames extends FrameWriter {
    /** {@code -Dframes.seeds=N} searches for longer. */
    public static final int SEEDS = Integer.getInteger("frames.seeds", 1000);

    public static final List<Integer> STREAMS = List.of(1, 3, 5);

    private static final List<Integer> NUMBERS =
            List.of(0, 1, 7, 8, 100, 16_384, 65_535, Integer.MAX_VALUE, Integer.MIN_VALUE, -1);
    private static final List<String> NAMES =
            List.of(
                    ":status",
                    ":path",
                    "content-type",
                    "grpc-status",
                    "grpc-message",
                    "grpc-timeout",
                    "grpc-encoding",
                    "token",
                    "No name",
                    "");
    private static final List<String> VALUES =
            List.of(
                    "",
                    "0",
                    "14",
                    "-1",
                    "404",
                    "99999999H",
                    "gzip",
                    "%e2%",
                    "ÿ\n",
                    "x".repeat(20_000));

    private final Random random;
    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    private RandomFrames(int seed) {
        random = new Random(seed);
    }

    /** A client's bytes after its preface, in the pieces in which they arrive. */
    public static List<byte[]> ofClient(int seed, String path) {
        RandomFrames frames = new RandomFrames(seed);
        RequestEncoder encoder = new RequestEncoder(false, "localhost");
        for (int stream : STREAMS) {
            frames.headers(
                    stream,
                    encoder.encode(
                            path, Map.of(frames.one(NAMES), frames.one(VALUES)), Timeouts.NEVER),
                    false);
        }
        return frames.rest();
    }

    /** A server's bytes after its settings, in the pieces in which they arrive. */
    public static List<byte[]> ofServer(int seed) {
        RandomFrames frames = new RandomFrames(seed);
        for (int stream : STREAMS) {
            frames.headers(
                    stream, block(":status", "200", "content-type", "application/grpc"), false);
        }
        return frames.rest();
    }

    private static byte[] block(String... fields) {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        for (int i = 0; i < fields.length; i += 2) {
            HeaderTable.once(block, fields[i], fields[i + 1]);
        }
        return block.toByteArray();
    }

    private List<byte[]> rest() {
        flush();
        for (int left = random.nextInt(30); left > 0; left--) {
            frame(random.nextInt(20) == 0 ? one(NUMBERS) : one(STREAMS));
            flush();
        }
        byte[] all = out.toByteArray();
        List<byte[]> pieces = new ArrayList<>();
        for (int at = 0; at < all.length; at += pieces.getLast().length) {
            pieces.add(
                    Arrays.copyOfRange(
                            all,
                            at,
                            Math.min(
                                    all.length, at + 1 + random.nextInt(1 << random.nextInt(14)))));
        }
        return pieces;
    }

    private void frame(int stream) {
        boolean last = random.nextInt(6) == 0;
        switch (random.nextInt(20)) {
            case 0 -> headers(stream, block("grpc-status", "0"), true);
            case 1 -> headers(stream, block(one(NAMES), one(VALUES)), random.nextBoolean());
            case 2 -> reset(stream, one(NUMBERS));
            case 3, 4 -> windowUpdate(random.nextBoolean() ? 0 : stream, one(NUMBERS));
            case 5 -> ping(random.nextInt(2), random.nextBoolean());
            case 6 -> goAway(stream, one(NUMBERS), "");
            case 7 ->
                    raw(
                            Http2.SETTINGS,
                            0,
                            0,
                            ByteBuffer.allocate(Http2.SETTING_BYTES)
                                    .putChar((char) random.nextInt(9))
                                    .putInt(one(NUMBERS))
                                    .array());
            case 8, 9 -> {
                byte[] noise = new byte[random.nextInt(12)];
                random.nextBytes(noise);
                raw(random.nextInt(11), random.nextInt(64), last ? 0 : stream, noise);
            }
            case 10 ->
                    raw(Http2.DATA, 0, stream, Framing.prefixed(one(NUMBERS), random.nextInt(9)));
            default -> raw(Http2.DATA, last ? Http2.END_STREAM : 0, stream, Framing.prefixed(0, 0));
        }
    }

    private void raw(int type, int flags, int stream, byte[] payload) {
        byte[] frame =
                ByteBuffer.allocate(9 + payload.length)
                        .putInt(payload.length << 8 | type)
                        .put((byte) flags)
                        .putInt(stream)
                        .put(payload)
                        .array();
        write(frame, frame.length);
    }

    @Override
    protected void write(byte[] frames, int length) {
        if (random.nextInt(15) == 0) {
            frames[random.nextInt(length)] ^= (byte) (1 << random.nextInt(8));
        }
        out.write(frames, 0, length);
    }

    private <T> T one(List<T> of) {
        return of.get(random.nextInt(of.size()));
    }
}
