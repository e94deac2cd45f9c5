package io.jarnetes.etcd.ctl.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.rpc.wire.Http2;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decodes the header blocks of one connection, which share a table of earlier headers. */
final class HeaderDecoder {

    private static final int MAX_INTEGER_BITS = 28;

    /** RFC 7541, appendix A. */
    private static final String[] STATIC = {
        ":authority", "",
        ":method", "GET",
        ":method", "POST",
        ":path", "/",
        ":path", "/index.html",
        ":scheme", "http",
        ":scheme", "https",
        ":status", "200",
        ":status", "204",
        ":status", "206",
        ":status", "304",
        ":status", "400",
        ":status", "404",
        ":status", "500",
        "accept-charset", "",
        "accept-encoding", "gzip, deflate",
        "accept-language", "",
        "accept-ranges", "",
        "accept", "",
        "access-control-allow-origin", "",
        "age", "",
        "allow", "",
        "authorization", "",
        "cache-control", "",
        "content-disposition", "",
        "content-encoding", "",
        "content-language", "",
        "content-length", "",
        "content-location", "",
        "content-range", "",
        "content-type", "",
        "cookie", "",
        "date", "",
        "etag", "",
        "expect", "",
        "expires", "",
        "from", "",
        "host", "",
        "if-match", "",
        "if-modified-since", "",
        "if-none-match", "",
        "if-range", "",
        "if-unmodified-since", "",
        "last-modified", "",
        "link", "",
        "location", "",
        "max-forwards", "",
        "proxy-authenticate", "",
        "proxy-authorization", "",
        "range", "",
        "referer", "",
        "refresh", "",
        "retry-after", "",
        "server", "",
        "set-cookie", "",
        "strict-transport-security", "",
        "transfer-encoding", "",
        "user-agent", "",
        "vary", "",
        "via", "",
        "www-authenticate", ""
    };

    private record Entry(String name, String value) {
        int size() {
            return name.length() + value.length() + Http2.TABLE_ENTRY_BYTES;
        }
    }

    /** The dynamic table, newest entry first. */
    private final List<Entry> table = new ArrayList<>();

    private int limit = Http2.DEFAULT_TABLE_BYTES;
    private int size;
    private byte[] block = new byte[0];
    private int at;

    /** Decodes a complete block. If a header is repeated, the last value is used. */
    Map<String, String> decode(byte[] bytes) throws IOException {
        block = bytes;
        at = 0;
        Map<String, String> headers = new LinkedHashMap<>();
        while (at < block.length) {
            int first = block[at] & 0xff;
            if ((first & 0x80) != 0) {
                Entry entry = entry(integer(7));
                headers.put(entry.name(), entry.value());
            } else if ((first & 0xe0) == 0x20) {
                limit = Math.min(integer(5), Http2.DEFAULT_TABLE_BYTES);
                shrink();
            } else {
                boolean remembered = (first & 0x40) != 0;
                int index = integer(remembered ? 6 : 4);
                Entry entry = new Entry(index == 0 ? text() : entry(index).name(), text());
                headers.put(entry.name(), entry.value());
                if (remembered) {
                    table.addFirst(entry);
                    size += entry.size();
                    shrink();
                }
            }
        }
        return headers;
    }

    private void shrink() {
        while (size > limit) {
            size -= table.removeLast().size();
        }
    }

    private Entry entry(int index) throws IOException {
        int known = STATIC.length / 2;
        if (index > 0 && index <= known) {
            return new Entry(STATIC[2 * index - 2], STATIC[2 * index - 1]);
        }
        if (index == 0 || index - known > table.size()) {
            throw new IOException("http2: there is no header " + index);
        }
        return table.get(index - known - 1);
    }

    /** Reads an integer that begins in the lowest bits of the next byte (RFC 7541, 5.1). */
    private int integer(int bits) throws IOException {
        int mask = (1 << bits) - 1;
        int value = next() & mask;
        if (value < mask) {
            return value;
        }
        for (int shift = 0; shift < MAX_INTEGER_BITS; shift += 7) {
            int more = next();
            value += (more & 0x7f) << shift;
            if ((more & 0x80) == 0) {
                return value;
            }
        }
        throw new IOException("http2: a header is too long");
    }

    private int next() throws IOException {
        if (at >= block.length) {
            throw new IOException("http2: a header is cut off");
        }
        return block[at++] & 0xff;
    }

    private String text() throws IOException {
        boolean compressed = at < block.length && (block[at] & 0x80) != 0;
        int length = integer(7);
        if (length < 0 || length > block.length - at) {
            throw new IOException("http2: a header is cut off");
        }
        int from = at;
        at += length;
        return compressed
                ? new String(Huffman.decode(block, from, length), ISO_8859_1)
                : new String(block, from, length, ISO_8859_1);
    }
}
