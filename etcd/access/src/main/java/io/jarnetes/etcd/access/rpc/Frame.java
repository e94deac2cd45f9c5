package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/**
 * One frame of HTTP/2 (RFC 9113, 4.1).
 *
 * @param stream 0 for the connection itself
 */
record Frame(int type, int flags, int stream, byte[] payload) {

    private static final int PADDED = 8;
    private static final int PRIORITY = 0x20;
    private static final int PRIORITY_BYTES = 5;

    boolean has(int flag) {
        return (flags & flag) != 0;
    }

    static Frame read(DataInputStream in) throws IOException {
        int lengthAndType = in.readInt();
        int length = lengthAndType >>> 8;
        if (length > Http2.MAX_PAYLOAD_BYTES) {
            // This may be the response of an HTTP/1.1 server, which looks like a huge frame.
            throw new IOException("http2: frame too large");
        }
        int flags = in.readUnsignedByte();
        int stream = in.readInt() & Integer.MAX_VALUE;
        byte[] payload = new byte[length];
        in.readFully(payload);
        return new Frame(lengthAndType & 0xff, flags, stream, payload);
    }

    /** The number at this position of the payload. */
    int number(int at) throws IOException {
        if (at + Integer.BYTES > payload.length) {
            throw new IOException("http2: a frame is too short");
        }
        return (payload[at] & 0xff) << 24
                | (payload[at + 1] & 0xff) << 16
                | (payload[at + 2] & 0xff) << 8
                | payload[at + 3] & 0xff;
    }

    /** The payload of DATA or HEADERS without padding and priority. */
    byte[] content() throws IOException {
        int from = 0;
        int to = payload.length;
        if (has(PADDED)) {
            if (to == 0) {
                throw new IOException("http2: a frame is too short");
            }
            to -= payload[0] & 0xff;
            from++;
        }
        if (type == Http2.HEADERS && has(PRIORITY)) {
            from += PRIORITY_BYTES;
        }
        if (from > to) {
            throw new IOException("http2: a frame has more padding than bytes");
        }
        return from == 0 && to == payload.length
                ? payload
                : java.util.Arrays.copyOfRange(payload, from, to);
    }

    /** Reads the rest of the block of headers that begins with this frame. */
    byte[] headerBlock(DataInputStream in) throws IOException {
        ByteArrayOutputStream block = new ByteArrayOutputStream();
        block.writeBytes(content());
        for (Frame frame = this; !frame.has(Http2.END_HEADERS); ) {
            frame = Frame.read(in);
            if (frame.type() != Http2.CONTINUATION || frame.stream() != stream()) {
                throw new IOException("http2: a header block is cut off");
            }
            block.writeBytes(frame.payload());
            if (block.size() > Http2.MAX_HEADER_BYTES) {
                throw new IOException("http2: a header block is too large");
            }
        }
        return block.toByteArray();
    }

    /** The payload of SETTINGS, by key. */
    Map<Integer, Long> settings() throws IOException {
        Map<Integer, Long> settings = new HashMap<>();
        for (int at = 0; at + Http2.SETTING_BYTES <= payload.length; at += Http2.SETTING_BYTES) {
            settings.put(
                    number(at) >>> Character.SIZE,
                    Integer.toUnsignedLong(number(at + Character.BYTES)));
        }
        return settings;
    }
}
