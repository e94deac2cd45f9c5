package io.jarnetes.net.client;

import io.jarnetes.net.HeaderRules;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Map;

/** A response that has been read to its end. */
public final class WholeResponse {
    private final int status;
    private final List<Map.Entry<String, String>> headers;
    private final byte[] body;

    /**
     * @throws IOException when reading fails, or when the body is longer than {@code maxBytes}
     */
    public WholeResponse(RemoteResponse response, int maxBytes) throws IOException {
        this(response, BodyLimit.of(maxBytes));
    }

    WholeResponse(RemoteResponse response, BodyLimit size) throws IOException {
        this.status = response.status();
        this.headers = response.headers();
        this.body = response.read(size);
    }

    public int status() {
        return status;
    }

    /** The first header with this name; empty if there is none. */
    public String header(String name) {
        return HeaderRules.first(headers, name);
    }

    /** The body itself, not a copy. */
    public byte[] body() {
        return body;
    }

    public String text(Charset charset) {
        return new String(body, charset);
    }
}
