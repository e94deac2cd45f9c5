package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.endpoints.encoding.Body;
import io.jarnetes.apiserver.server.endpoints.encoding.Pieces;
import io.jarnetes.apiserver.server.endpoints.request.ApiRequest;
import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

    void send(int status, String contentType, Body body) {
        if (body.size() >= 0 && (body.size() <= GZIP_FROM_BYTES || !Gzip.accepted(request))) {
            start(
                    status,
                    contentType,
                    List.of(Map.entry("Content-Length", Long.toString(body.size()))));
            body.writeTo(response::write);
            response.end();
            return;
        }
        try (Streamed stream = new Streamed(status, contentType)) {
            body.writeTo(stream);
            stream.end();
        }
    }

    private void start(int status, String contentType, List<Map.Entry<String, String>> more) {
        List<Map.Entry<String, String>> headers = new ArrayList<>(more);
        headers.add(Map.entry("Content-Type", contentType));
        headers.addAll(warnings.headers());
        headers.sort(Map.Entry.comparingByKey());
        response.start(status, headers);
    }

    /** Sends a body of unknown length. Its start is held back until it has proved to be long. */
    private final class Streamed implements Consumer<byte[]>, AutoCloseable {
        private final int status;
        private final String contentType;
        private @Nullable Pieces held = new Pieces();
        private @Nullable Gzip gzip;

        Streamed(int status, String contentType) {
            this.status = status;
            this.contentType = contentType;
        }

        @Override
        public void accept(byte[] part) {
            Pieces first = held;
            if (first == null) {
                response.write(gzip == null ? part : gzip.compress(part));
                return;
            }
            first.add(part);
            if (first.size() > GZIP_FROM_BYTES) {
                held = null;
                gzip = Gzip.accepted(request) ? Gzip.create() : null;
                start(status, contentType, gzip == null ? List.of() : Gzip.HEADERS);
                first.writeTo(this);
            }
        }

        void end() {
            if (held != null) {
                send(status, contentType, held);
                return;
            }
            if (gzip != null) {
                response.write(gzip.rest());
            }
            response.end();
        }

        @Override
        public void close() {
            if (gzip != null) {
                gzip.close();
            }
        }
    }
}
