package io.jarnetes.etcd.rpc.wire;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Queue;
import java.util.zip.GZIPInputStream;
import org.jspecify.annotations.Nullable;

/** Cuts the data of a call into messages, and keeps them until they are taken. */
public final class IncomingMessages {
    private record Message(byte[] bytes, boolean compressed) {}

    /** The objects around a message's bytes. */
    private static final int OVERHEAD_BYTES = 48;

    private final int maxBytes;
    private final boolean gzip;
    private final Queue<Message> whole = new ArrayDeque<>(1);
    private long wholeBytes;

    // The message that is being read: its prefix of a flag and a length, and then its body.
    private long prefix;
    private int prefixRead;
    private byte @Nullable [] body;
    private int bodyRead;

    /**
     * @param gzip whether the other side has said that it may compress messages
     */
    public IncomingMessages(int maxBytes, boolean gzip) {
        this.maxBytes = maxBytes;
        this.gzip = gzip;
    }

    public void add(ByteBuffer data) throws Refusal {
        while (data.hasRemaining()) {
            if (prefixRead < Framing.PREFIX_BYTES) {
                readPrefix(data);
            }
            if (prefixRead == Framing.PREFIX_BYTES) {
                readBody(data);
            }
        }
    }

    private void readPrefix(ByteBuffer data) throws Refusal {
        int available = Math.min(data.remaining(), Framing.PREFIX_BYTES - prefixRead);
        for (int i = 0; i < available; i++) {
            prefix = prefix << Byte.SIZE | Byte.toUnsignedInt(data.get());
        }
        prefixRead += available;
        if (prefixRead == Framing.PREFIX_BYTES) {
            checkPrefix();
        }
    }

    private long flag() {
        return prefix >> Integer.SIZE;
    }

    private long length() {
        return prefix & 0xffff_ffffL;
    }

    private void checkPrefix() throws Refusal {
        if (length() > maxBytes) {
            throw new Refusal(Code.RESOURCE_EXHAUSTED, Framing.tooLarge(length(), maxBytes));
        }
        if (flag() > 1) {
            throw new Refusal(Code.INTERNAL, "grpc: received unexpected payload format " + flag());
        }
        if (flag() == 1 && !gzip) {
            throw new Refusal(
                    Code.INTERNAL, "grpc: compressed flag set with identity or empty encoding");
        }
    }

    /** The array grows as data arrives, so nobody can reserve memory with just a length. */
    private void readBody(ByteBuffer data) {
        int length = (int) length();
        int count = Math.min(data.remaining(), length - bodyRead);
        byte[] bytes = body == null ? new byte[count] : body;
        if (bytes.length < bodyRead + count) {
            bytes = Arrays.copyOf(bytes, (int) Math.min(length, 4L * (bodyRead + count)));
        }
        data.get(bytes, bodyRead, count);
        bodyRead += count;
        body = bytes;
        if (bodyRead == length) {
            whole.add(new Message(bytes, flag() == 1));
            wholeBytes += OVERHEAD_BYTES + length;
            prefix = prefixRead = bodyRead = 0;
            body = null;
        }
    }

    /** The other side has sent everything. */
    public void end() throws Refusal {
        if (prefixRead > 0) {
            throw new Refusal(Code.INTERNAL, "unexpected EOF");
        }
    }

    /** The memory of all messages that weren't taken, complete or not. */
    public long heldBytes() {
        return wholeBytes + (body == null ? 0 : body.length);
    }

    /** The full length of the message that is arriving; 0 between messages. */
    public long announcedBytes() {
        return prefixRead == Framing.PREFIX_BYTES ? length() : 0;
    }

    /** Drops everything, after the call has ended. */
    public void discard() {
        whole.clear();
        wholeBytes = prefix = prefixRead = bodyRead = 0;
        body = null;
    }

    public boolean isEmpty() {
        return whole.isEmpty();
    }

    public byte[] take() throws Refusal {
        Message message = whole.remove();
        wholeBytes -= OVERHEAD_BYTES + message.bytes().length;
        return message.compressed() ? decompress(message.bytes()) : message.bytes();
    }

    private byte[] decompress(byte[] compressed) throws Refusal {
        try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            byte[] bytes = in.readNBytes(maxBytes);
            if (in.read() >= 0) {
                throw new Refusal(
                        Code.RESOURCE_EXHAUSTED,
                        "grpc: received message after decompression larger than max " + maxBytes);
            }
            return bytes;
        } catch (IOException e) {
            throw new Refusal(
                    Code.INTERNAL,
                    "grpc: failed to decompress the received message: " + e.getMessage());
        }
    }
}
