package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.server.endpoints.request.ApiResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the events of a watch. With compression, each flush ends a gzip member as in upstream, so
 * that an idle watch holds none of zlib's memory.
 */
final class WatchWriter implements AutoCloseable {

    private final ApiResponse response;
    private final boolean compressed;
    private @Nullable Gzip member;

    WatchWriter(ApiResponse response, boolean compressed) {
        this.response = response;
        this.compressed = compressed;
    }

    ApiResponse response() {
        return response;
    }

    void start(String contentType) {
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(compressed ? Gzip.HEADERS : List.of());
        headers.add(Map.entry("Content-Type", contentType));
        response.start(200, headers);
        response.flush();
    }

    void write(byte[] event) {
        if (compressed && member == null) {
            member = Gzip.create();
        }
        response.write(member == null ? event : member.compress(event));
    }

    void flush() {
        endMember();
        response.flush();
    }

    void end() {
        endMember();
        response.end();
    }

    private void endMember() {
        if (member != null) {
            response.write(member.rest());
            close();
        }
    }

    @Override
    public void close() {
        if (member != null) {
            member.close();
            member = null;
        }
    }
}
