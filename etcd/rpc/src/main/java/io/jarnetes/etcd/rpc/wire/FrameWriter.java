package io.jarnetes.etcd.rpc.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes the frames of HTTP/2 (RFC 9113). They are collected in an array, so that the socket gets
 * one write for many of them.
 */
public abstract class FrameWriter {

    private static final int FIRST_BYTES = 256;

    /** A larger array is dropped after use, because most connections are idle. */
    private static final int KEPT_BYTES = 8 << 10;

    private byte[] bytes = new byte[FIRST_BYTES];
    private int size;

    /** Takes the first bytes of an array, which is used again afterwards. */
    protected abstract void write(byte[] frames, int length);

    /** The first bytes of a client. */
    public void clientGreeting() {
        put(Http2.PREFACE.getBytes(StandardCharsets.US_ASCII), 0, Http2.PREFACE.length());
        greeting(ReceiveWindow.CLIENT_BYTES, Map.of(Http2.ENABLE_PUSH, 0));
    }

    /**
     * The first bytes of a server.
     *
     * @param maxCalls {@link Integer#MAX_VALUE} for no limit
     */
    public void serverGreeting(int maxCalls) {
        greeting(
                ReceiveWindow.SERVER_BYTES,
                maxCalls < Integer.MAX_VALUE
                        ? Map.of(Http2.MAX_CONCURRENT_STREAMS, maxCalls)
                        : Map.of());
    }

    private void greeting(int window, Map<Integer, Integer> more) {
        begin(Http2.SETTINGS, 0, 0, (2 + more.size()) * Http2.SETTING_BYTES);
        more.forEach(this::setting);
        setting(Http2.INITIAL_WINDOW_SIZE, window);
        setting(Http2.MAX_HEADER_LIST_SIZE, Http2.MAX_HEADER_BYTES);
        windowUpdate(0, window - Http2.DEFAULT_WINDOW_BYTES);
    }

    private void setting(int key, int value) {
        put(new byte[] {0, (byte) key}, 0, Character.BYTES);
        put(value);
    }

    public void settingsAck() {
        begin(Http2.SETTINGS, Http2.ACK, 0, 0);
    }

    public void ping(long data, boolean ack) {
        begin(Http2.PING, ack ? Http2.ACK : 0, 0, Long.BYTES);
        put((int) (data >> Integer.SIZE));
        put((int) data);
    }

    public void windowUpdate(int stream, int increment) {
        begin(Http2.WINDOW_UPDATE, 0, stream, Integer.BYTES);
        put(increment);
    }

    public void reset(int stream, long error) {
        begin(Http2.RESET, 0, stream, Integer.BYTES);
        put((int) error);
    }

    public void goAway(int lastStream, long error, String why) {
        byte[] text = why.getBytes(StandardCharsets.UTF_8);
        begin(Http2.GO_AWAY, 0, 0, 2 * Integer.BYTES + text.length);
        put(lastStream);
        put((int) error);
        put(text, 0, text.length);
    }

    /**
     * Writes a block of headers, in several frames if it is long.
     *
     * @param last whether the stream ends with these headers
     */
    public void headers(int stream, byte[] block, boolean last) {
        int type = Http2.HEADERS;
        int flags = last ? Http2.END_STREAM : 0;
        int at = 0;
        for (; block.length - at > Http2.MAX_PAYLOAD_BYTES; at += Http2.MAX_PAYLOAD_BYTES) {
            begin(type, flags, stream, Http2.MAX_PAYLOAD_BYTES);
            put(block, at, Http2.MAX_PAYLOAD_BYTES);
            type = Http2.CONTINUATION;
            flags = 0;
        }
        begin(type, flags | Http2.END_HEADERS, stream, block.length - at);
        put(block, at, block.length - at);
    }

    /**
     * Begins a frame of data; {@link #payload} must then be given exactly that many bytes.
     *
     * @param last whether the stream ends with this frame
     */
    public void data(int stream, int length, boolean last) {
        begin(Http2.DATA, last ? Http2.END_STREAM : 0, stream, length);
    }

    public void payload(byte[] piece, int offset, int length) {
        put(piece, offset, length);
    }

    public void flush() {
        handOver();
        if (bytes.length > KEPT_BYTES) {
            bytes = new byte[KEPT_BYTES];
        }
    }

    private void begin(int type, int flags, int stream, int length) {
        if (size >= Http2.MAX_PAYLOAD_BYTES) {
            // The socket can only say that it is full if it knows of these bytes.
            handOver();
        }
        makeRoom(Http2.FRAME_HEADER_BYTES);
        putInt(bytes, size, length << Byte.SIZE | type);
        bytes[size + Integer.BYTES] = (byte) flags;
        putInt(bytes, size + Integer.BYTES + 1, stream);
        size += Http2.FRAME_HEADER_BYTES;
    }

    /** Writes what was collected. */
    protected final void handOver() {
        if (size > 0) {
            int length = size;
            size = 0;
            write(bytes, length);
        }
    }

    private void put(int number) {
        makeRoom(Integer.BYTES);
        putInt(bytes, size, number);
        size += Integer.BYTES;
    }

    private void put(byte[] more, int offset, int length) {
        makeRoom(length);
        System.arraycopy(more, offset, bytes, size, length);
        size += length;
    }

    private void makeRoom(int length) {
        if (size + length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(size + length, 2 * bytes.length));
        }
    }

    static void putInt(byte[] into, int at, int number) {
        into[at] = (byte) (number >> 24);
        into[at + 1] = (byte) (number >> 16);
        into[at + 2] = (byte) (number >> 8);
        into[at + 3] = (byte) number;
    }
}
