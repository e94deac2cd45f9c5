package io.jarnetes.net.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * The response to a request; over HTTP/1.1 it is chunked unless Content-Length is given. Used by
 * one thread, except {@link #closed} and {@link #onClose}.
 */
public interface ResponseWriter {
    String PLAIN_TEXT = "text/plain; charset=utf-8";

    /** Replaces all other calls: sends a whole response. */
    default void sendText(int status, String contentType, String text) {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        start(status, textHeaders(contentType, body.length));
        write(body);
        end();
    }

    /** The headers of a text whose type browsers must not guess. */
    static List<Map.Entry<String, String>> textHeaders(String contentType, int lengthBytes) {
        return List.of(
                Map.entry("Content-Type", contentType),
                Map.entry("X-Content-Type-Options", "nosniff"),
                Map.entry("Content-Length", String.valueOf(lengthBytes)));
    }

    /**
     * Sends status and headers; once, before anything else.
     *
     * @param headers a name may come several times ({@code Warning})
     */
    void start(int status, List<Map.Entry<String, String>> headers);

    /**
     * Sends bytes, and blocks while the peer is slow.
     *
     * @param bytes must not change afterwards, because they aren't copied
     * @throws ResponseClosedException when the peer is gone
     */
    void write(byte[] bytes);

    /**
     * Replaces all other calls: sends 101 Switching Protocols, then forwards bytes between the
     * client and another server until one of them closes.
     *
     * @param out is closed when the client has left; that must end {@code in}, and not block
     * @throws IOException when the connection to the other server breaks
     * @throws UnsupportedOperationException over HTTP/2, which can't switch protocols
     */
    default void tunnel(List<Map.Entry<String, String>> headers, InputStream in, OutputStream out)
            throws IOException {
        throw new UnsupportedOperationException("there is no connection to switch");
    }

    /** Sends what was written to the network. */
    void flush();

    /** Completes the response. */
    void end();

    /** Whether the client is gone, or the server stops. */
    boolean closed();

    /** Runs {@code action} once when {@link #closed} becomes true, at once if it is already. */
    void onClose(Runnable action);
}
