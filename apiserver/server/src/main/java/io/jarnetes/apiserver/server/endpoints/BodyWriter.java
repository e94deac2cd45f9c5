package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.endpoints.encoding.Pieces;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** Sends one whole body with status and headers, compressed with gzip if that pays. */
final class BodyWriter {

    /** Smaller bodies aren't compressed, as with upstream's defaultGzipThresholdBytes. */
    private static final int GZIP_FROM_BYTES = 128 * 1024;

    private final ApiRequest request;
    private final ApiResponse response;
    private final Warnings warnings;

    BodyWriter(ApiRequest request, ApiResponse response, Warnings warnings) {
        this.request = request;
        this.response = response;
        this.warnings = warnings;
    }

    Warnings warnings() {
        return warnings;
    }

    void send(int status, String contentType, byte[] body) {
        send(status, contentType, Pieces.of(body));
    }

    void send(int status, String contentType, Pieces body) {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        headers.add(Map.entry("Content-Type", contentType));
        headers.addAll(warnings.headers());
        Pieces sent = body;
        if (body.size() > GZIP_FROM_BYTES && acceptsGzip()) {
            sent = Pieces.of(gzip(body));
            headers.add(Map.entry("Content-Encoding", "gzip"));
            headers.add(Map.entry("Vary", "Accept-Encoding"));
        }
        headers.add(Map.entry("Content-Length", Long.toString(sent.size())));
        headers.sort(Map.Entry.comparingByKey());
        response.start(status, headers);
        if (!request.method().equals("HEAD")) {
            sent.writeTo(response::write);
        }
        response.end();
    }

    private boolean acceptsGzip() {
        for (String value : request.headers().all("Accept-Encoding")) {
            for (String each : value.split(",")) {
                if (each.strip().split(";")[0].equals("gzip")) {
                    return true;
                }
            }
        }
        return false;
    }

    private static byte[] gzip(Pieces body) {
        ByteArrayOutputStream out =
                new ByteArrayOutputStream((int) Math.min(body.size() / 8, 1 << 30));
        try (GZIPOutputStream gzip = new FastGzip(out)) {
            body.writeTo(part -> {
                try {
                    gzip.write(part);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        } catch (IOException e) {
            throw new IllegalStateException("writing to memory failed", e);
        }
        return out.toByteArray();
    }

    /** Uses level 1 as upstream does, because the network is usually fast. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(ByteArrayOutputStream out) throws IOException {
            super(out, 64 * 1024);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
