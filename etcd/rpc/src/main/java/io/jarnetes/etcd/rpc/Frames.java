package io.jarnetes.etcd.rpc;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Settings;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;

/**
 * Writes the frames of HTTP/2 (RFC 9113). They are collected in an array, so that the channel gets
 * one buffer for many of them. Only used on the connection's event loop.
 */
public final class Frames {
    public static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    /** The size of a frame's payload that every implementation accepts. */
    static final int MAX_PAYLOAD = Http2CodecUtil.DEFAULT_MAX_FRAME_SIZE;

    private static final int SETTING_BYTES = 6;
    private static final int FIRST_BYTES = 256;

    /** A larger array is dropped after use, because most connections are idle. */
    private static final int KEPT_BYTES = 8 << 10;

    private final Channel channel;
    private byte[] bytes = new byte[FIRST_BYTES];
    private int size;

    public Frames(Channel channel) {
        this.channel = channel;
    }

    /** The first bytes of a client. */
    public void preface() {
        put(PREFACE.getBytes(StandardCharsets.US_ASCII), 0, PREFACE.length());
    }

    public void settings(Http2Settings settings) {
        begin(Http2FrameTypes.SETTINGS, 0, 0, settings.size() * SETTING_BYTES);
        for (Map.Entry<Character, Long> setting : settings.entrySet()) {
            char key = setting.getKey();
            put(new byte[] {(byte) (key >> Byte.SIZE), (byte) key}, 0, Character.BYTES);
            put(setting.getValue().intValue());
        }
    }

    public void settingsAck() {
        begin(Http2FrameTypes.SETTINGS, Http2Flags.ACK, 0, 0);
    }

    public void ping(long data, boolean ack) {
        begin(Http2FrameTypes.PING, ack ? Http2Flags.ACK : 0, 0, Long.BYTES);
        put((int) (data >> Integer.SIZE));
        put((int) data);
    }

    public void windowUpdate(int stream, int increment) {
        begin(Http2FrameTypes.WINDOW_UPDATE, 0, stream, Integer.BYTES);
        put(increment);
    }

    public void reset(int stream, Http2Error error) {
        begin(Http2FrameTypes.RST_STREAM, 0, stream, Integer.BYTES);
        put((int) error.code());
    }

    public void goAway(int lastStream, Http2Error error, String why) {
        byte[] text = why.getBytes(StandardCharsets.UTF_8);
        begin(Http2FrameTypes.GO_AWAY, 0, 0, 2 * Integer.BYTES + text.length);
        put(lastStream);
        put((int) error.code());
        put(text, 0, text.length);
    }

    /**
     * @param last whether the stream ends with these headers
     */
    public void headers(int stream, byte[] block, boolean last) {
        byte type = Http2FrameTypes.HEADERS;
        int flags = last ? Http2Flags.END_STREAM : 0;
        int at = 0;
        for (; block.length - at > MAX_PAYLOAD; at += MAX_PAYLOAD) {
            begin(type, flags, stream, MAX_PAYLOAD);
            put(block, at, MAX_PAYLOAD);
            type = Http2FrameTypes.CONTINUATION;
            flags = 0;
        }
        begin(type, flags | Http2Flags.END_HEADERS, stream, block.length - at);
        put(block, at, block.length - at);
    }

    /**
     * Begins a frame of data; {@link #payload} must then be given exactly that many bytes.
     *
     * @param last whether the stream ends with this frame
     */
    void data(int stream, int length, boolean last) {
        begin(Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, stream, length);
    }

    /** Takes bytes from a piece of a message. Those outside the heap are sent without a copy. */
    void payload(ByteBuf piece, int length) {
        if (piece.isDirect()) {
            handOver();
            channel.write(piece.readRetainedSlice(length), channel.voidPromise());
        } else {
            makeRoom(length);
            piece.readBytes(bytes, size, length);
            size += length;
        }
    }

    public void flush() {
        handOver();
        if (bytes.length > KEPT_BYTES) {
            bytes = new byte[KEPT_BYTES];
        }
        channel.flush();
    }

    /** Closes the connection once everything is sent. */
    public void flushAndClose() {
        handOver();
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
    }

    private void begin(byte type, int flags, int stream, int length) {
        if (size >= MAX_PAYLOAD) {
            // The channel can only say that it is full if it knows of these bytes.
            handOver();
        }
        makeRoom(Http2CodecUtil.FRAME_HEADER_LENGTH);
        putInt(bytes, size, length << Byte.SIZE | type);
        bytes[size + Integer.BYTES] = (byte) flags;
        putInt(bytes, size + Integer.BYTES + 1, stream);
        size += Http2CodecUtil.FRAME_HEADER_LENGTH;
    }

    private void handOver() {
        if (size > 0) {
            ByteBuf buffer = channel.alloc().ioBuffer(size).writeBytes(bytes, 0, size);
            size = 0;
            channel.write(buffer, channel.voidPromise());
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
