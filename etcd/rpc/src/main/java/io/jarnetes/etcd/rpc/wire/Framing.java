package io.jarnetes.etcd.rpc.wire;

/** How a message is put on the wire, and how large it may be. */
public final class Framing {
    /** A message on the wire begins with a flag for compression and four bytes for its length. */
    public static final int PREFIX_BYTES = 5;

    /** The largest request that etcd's Go client sends by default. */
    public static final int GO_MAX_SEND_BYTES = 2 << 20;

    private Framing() {}

    /** The prefix of a message, and room for that many bytes after it. */
    public static byte[] prefixed(int size, int room) {
        byte[] bytes = new byte[PREFIX_BYTES + room];
        FrameWriter.putInt(bytes, 1, size);
        return bytes;
    }

    /** Go's text for a received message over the limit. */
    public static String tooLarge(long bytes, int maxBytes) {
        return "grpc: received message larger than max (" + bytes + " vs. " + maxBytes + ")";
    }

    public static String tooLargeToSend(long bytes, int maxBytes) {
        return "trying to send message larger than max (" + bytes + " vs. " + maxBytes + ")";
    }
}
