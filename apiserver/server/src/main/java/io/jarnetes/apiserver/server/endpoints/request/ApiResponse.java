package io.jarnetes.apiserver.server.endpoints.request;

import io.jarnetes.net.server.ResponseWriter;

/**
 * The API server's response, over HTTP/1.1, HTTP/2 or WebSocket. In a watch every {@link #write} is
 * one whole event, which becomes one message of a WebSocket.
 */
public interface ApiResponse extends ResponseWriter {

    /** Adds a header to the response that is started later, beside the response's own. */
    void addHeader(String name, String value);

    /** Adds an annotation to the request's audit events; may be called from any thread. */
    default void annotate(String key, String value) {}

    /** Notes that the request has a route, so that it is counted in the metrics. */
    default void markRouted() {}

    /**
     * Waits until the response may take this much memory, which it keeps until the request ends or
     * reserves again.
     *
     * @throws io.jarnetes.apiserver.formats.errors.ApiException 429
     */
    default void reserve(long bytes) {}

    /** Whether the body is copied and decoded for an audit event. */
    default boolean keepsBody() {
        return false;
    }
}
