package io.jarnetes.etcd.rpc.wire;

import java.io.ByteArrayOutputStream;
import java.util.Map;

/**
 * The headers of one connection's calls. Blocks must be sent in the order in which they were made.
 */
public final class RequestEncoder {

    private final HeaderTable table = new HeaderTable();
    private final String scheme;
    private final String authority;

    public RequestEncoder(boolean secure, String authority) {
        this.scheme = secure ? "https" : "http";
        this.authority = authority;
    }

    /** The member has set the size of its table. */
    public void tableSize(long bytes) {
        table.setSize(bytes);
    }

    /**
     * The block with which a call begins.
     *
     * @param path {@code /service/Method}
     * @param nanosLeft or {@link Timeouts#NEVER}
     */
    public byte[] encode(String path, Map<String, String> metadata, long nanosLeft) {
        ByteArrayOutputStream block = table.block();
        table.repeated(block, ":method", "POST");
        table.repeated(block, ":scheme", scheme);
        table.repeated(block, ":authority", authority);
        table.repeated(block, ":path", path);
        table.repeated(block, "content-type", ContentType.GRPC);
        table.repeated(block, "te", "trailers");
        metadata.forEach((name, value) -> HeaderTable.once(block, name, value));
        if (nanosLeft != Timeouts.NEVER) {
            HeaderTable.once(block, Timeouts.HEADER, Timeouts.format(nanosLeft));
        }
        return block.toByteArray();
    }
}
