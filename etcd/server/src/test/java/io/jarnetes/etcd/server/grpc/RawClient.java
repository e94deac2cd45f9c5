package io.jarnetes.etcd.server.grpc;

import com.google.protobuf.MessageLite;
import io.jarnetes.etcd.rpc.wire.Http2;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersDecoder;
import io.netty.handler.codec.http2.DefaultHttp2HeadersEncoder;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Flags;
import io.netty.handler.codec.http2.Http2FrameTypes;
import io.netty.handler.codec.http2.Http2Headers;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.StringJoiner;

/** A client that writes single frames of HTTP/2, and reads each of the server's as a line. */
final class RawClient implements AutoCloseable {
    static final String CLOSED = "closed";

    private final Socket socket;
    private final InputStream in;
    private final OutputStream out;
    private final DefaultHttp2HeadersEncoder encoder = new DefaultHttp2HeadersEncoder();
    private final DefaultHttp2HeadersDecoder decoder = new DefaultHttp2HeadersDecoder();

    /** Connects, and exchanges the settings. */
    RawClient(int port) throws Exception {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(60_000);
        socket.setTcpNoDelay(true);
        in = socket.getInputStream();
        out = new BufferedOutputStream(socket.getOutputStream());
        out.write(ByteBufUtil.getBytes(Http2CodecUtil.connectionPrefaceBuf()));
        write(Http2FrameTypes.SETTINGS, 0, 0, new byte[0]);
        for (String frame = ""; !frame.equals("SETTINGS ack") && !frame.equals(CLOSED); ) {
            frame = read();
        }
    }

    Socket socket() {
        return socket;
    }

    static byte[] framed(MessageLite message) {
        byte[] bytes = message.toByteArray();
        return ByteBuffer.allocate(5 + bytes.length)
                .put((byte) 0)
                .putInt(bytes.length)
                .put(bytes)
                .array();
    }

    /**
     * @param more names and values that replace or add to the usual headers
     */
    void begin(int stream, String path, String... more) throws Exception {
        Http2Headers headers = new DefaultHttp2Headers().method("POST").scheme("http").path(path);
        headers.set("content-type", "application/grpc");
        for (int i = 0; i < more.length; i += 2) {
            headers.set(more[i], more[i + 1]);
        }
        ByteBuf block = Unpooled.buffer();
        encoder.encodeHeaders(stream, headers, block);
        write(Http2FrameTypes.HEADERS, Http2Flags.END_HEADERS, stream, ByteBufUtil.getBytes(block));
    }

    void data(int stream, byte[] bytes, boolean last) throws IOException {
        write(Http2FrameTypes.DATA, last ? Http2Flags.END_STREAM : 0, stream, bytes);
    }

    /** Sends any amount in full frames, without regard to the window. */
    void send(int stream, byte[] bytes) throws IOException {
        for (int at = 0; at < bytes.length; at += Http2.MAX_PAYLOAD_BYTES) {
            data(
                    stream,
                    Arrays.copyOfRange(
                            bytes, at, Math.min(bytes.length, at + Http2.MAX_PAYLOAD_BYTES)),
                    false);
        }
    }

    /** Skips frames up to one that begins with this pattern, or the end of the connection. */
    String await(String pattern) throws IOException, Http2Exception {
        String frame = read();
        while (!frame.matches("(" + pattern + ").*|" + CLOSED)) {
            frame = read();
        }
        return frame;
    }

    void initialWindow(int bytes) throws IOException {
        ByteBuffer setting =
                ByteBuffer.allocate(6).putChar(Http2CodecUtil.SETTINGS_INITIAL_WINDOW_SIZE);
        write(Http2FrameTypes.SETTINGS, 0, 0, setting.putInt(bytes).array());
    }

    void widenWindow(int stream, int bytes) throws IOException {
        write(
                Http2FrameTypes.WINDOW_UPDATE,
                0,
                stream,
                ByteBuffer.allocate(4).putInt(bytes).array());
    }

    void cancel(int stream) throws IOException {
        byte[] code = ByteBuffer.allocate(4).putInt((int) Http2Error.CANCEL.code()).array();
        write(Http2FrameTypes.RST_STREAM, 0, stream, code);
    }

    void ping(long data, boolean ack) throws IOException {
        write(
                Http2FrameTypes.PING,
                ack ? Http2Flags.ACK : 0,
                0,
                ByteBuffer.allocate(8).putLong(data).array());
    }

    void write(byte type, int flags, int stream, byte[] payload) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(9 + payload.length);
        frame.putInt(payload.length << 8 | type).put((byte) flags).putInt(stream).put(payload);
        out.write(frame.array());
        out.flush();
    }

    String read() throws IOException, Http2Exception {
        ByteBuffer header = ByteBuffer.wrap(in.readNBytes(9));
        if (!header.hasRemaining()) {
            return CLOSED;
        }
        int lengthAndType = header.getInt();
        // END_STREAM and ACK are the same bit.
        boolean flag = (header.get() & 1) != 0;
        int stream = header.getInt();
        ByteBuf payload = Unpooled.wrappedBuffer(in.readNBytes(lengthAndType >>> 8));
        return switch ((byte) lengthAndType) {
            case Http2FrameTypes.DATA -> "DATA " + stream + " of " + payload.readableBytes();
            case Http2FrameTypes.HEADERS ->
                    (flag ? "END " : "HEADERS ")
                            + stream
                            + " "
                            + text(decoder.decodeHeaders(stream, payload));
            case Http2FrameTypes.RST_STREAM ->
                    "RESET " + stream + " " + Http2Error.valueOf(payload.readInt());
            case Http2FrameTypes.SETTINGS -> flag ? "SETTINGS ack" : "SETTINGS";
            case Http2FrameTypes.PING -> (flag ? "PING ack " : "PING ") + payload.readLong();
            case Http2FrameTypes.WINDOW_UPDATE -> "WINDOW " + stream + " +" + payload.readInt();
            case Http2FrameTypes.GO_AWAY ->
                    "GOAWAY "
                            + payload.readInt()
                            + " "
                            + Http2Error.valueOf(payload.readInt())
                            + " "
                            + payload.toString(StandardCharsets.UTF_8);
            default -> "frame of type " + (byte) lengthAndType;
        };
    }

    static String text(Http2Headers headers) {
        StringJoiner text = new StringJoiner(" ");
        headers.forEach(header -> text.add(header.getKey() + "=" + header.getValue()));
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
