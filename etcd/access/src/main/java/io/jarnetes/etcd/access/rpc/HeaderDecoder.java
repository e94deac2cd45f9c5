package io.jarnetes.etcd.access.rpc;

import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.hc.core5.http.Header;
import org.apache.hc.core5.http2.hpack.HPackDecoder;
import org.apache.hc.core5.http2.hpack.HPackException;

/**
 * Decodes the header blocks of one connection, which share a table of earlier headers. Netty's
 * decoder would need its buffers, which take long to load.
 */
final class HeaderDecoder {

    private final HPackDecoder decoder =
            new HPackDecoder(Http2.DEFAULT_TABLE_BYTES, StandardCharsets.ISO_8859_1);

    /** Decodes a complete block. If a header is repeated, the last value is used. */
    Map<String, String> decode(byte[] block) throws IOException {
        Map<String, String> headers = new LinkedHashMap<>();
        try {
            for (Header header : decoder.decodeHeaders(ByteBuffer.wrap(block))) {
                headers.put(header.getName(), header.getValue());
            }
        } catch (HPackException | IllegalArgumentException e) {
            throw new IOException("http2: invalid headers: " + e.getMessage(), e);
        }
        return headers;
    }
}
