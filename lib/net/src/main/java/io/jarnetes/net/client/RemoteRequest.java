package io.jarnetes.net.client;

import java.util.List;
import java.util.Map;

/**
 * A request to another server.
 *
 * @param target path and query, as they are sent
 * @param headers without {@code Host} and {@code Content-Length}
 * @param repeatable whether it may be sent again if the connection turns out to be closed
 */
public record RemoteRequest(
        String method,
        String target,
        List<Map.Entry<String, String>> headers,
        byte[] body,
        boolean repeatable) {}
