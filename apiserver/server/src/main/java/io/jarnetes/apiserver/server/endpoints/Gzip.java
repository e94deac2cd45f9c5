package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Compresses a body part by part. Uses level 1 as upstream does: the network is usually fast. */
final class Gzip extends GZIPOutputStream {

    static final List<Map.Entry<String, String>> HEADERS =
            List.of(Map.entry("Content-Encoding", "gzip"), Map.entry("Vary", "Accept-Encoding"));

    private Gzip() throws IOException {
        super(new ByteArrayOutputStream(), 16 * 1024, true);
        def.setLevel(Deflater.BEST_SPEED);
    }

    static boolean accepted(ApiRequest request) {
        for (String value : request.headers().all("Accept-Encoding")) {
            for (String each : value.split(",")) {
                if (each.strip().split(";", -1)[0].equals("gzip")) {
                    return true;
                }
            }
        }
        return false;
    }

    static Gzip create() {
        try {
            return new Gzip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The bytes that are ready now, which may be none. */
    byte[] compress(byte[] part) {
        try {
            write(part);
            return take();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The last bytes. */
    byte[] rest() {
        try {
            // Go's reader holds the data of a member's final block back until the next member
            // begins, so a watch would hang. After a flush, that block is empty.
            flush();
            finish();
            return take();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private byte[] take() {
        byte[] ready = ((ByteArrayOutputStream) out).toByteArray();
        out = new ByteArrayOutputStream();
        return ready;
    }

    /** Frees zlib's memory. */
    @Override
    public void close() {
        def.end();
    }
}
