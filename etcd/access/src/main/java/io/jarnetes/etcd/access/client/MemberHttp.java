package io.jarnetes.etcd.access.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.access.rpc.Wire;
import io.jarnetes.net.client.RemoteRequest;
import io.jarnetes.net.client.RemoteResponse;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.client.WholeResponse;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * HTTP requests to the first endpoint, for metrics and API v2.
 *
 * @param deadline for connecting
 */
public record MemberHttp(ClientConfig config, Deadline deadline) {
    /** A response of API v2 can hold all keys. */
    private static final int MAX_RESPONSE_BYTES = 1 << 30;

    /**
     * Sends one request on a new connection.
     *
     * @param body a char for each byte; empty for none
     * @throws IOException with Go's message
     */
    public WholeResponse send(
            String method, String target, Map<String, String> headers, String body)
            throws IOException {
        List<Map.Entry<String, String>> sent = new ArrayList<>(headers.entrySet());
        sent.addFirst(Map.entry("User-Agent", "jarnetes-etcdctl"));
        RemoteRequest request =
                new RemoteRequest(method, target, sent, body.getBytes(ISO_8859_1), false);
        Wire wire = connect();
        try (Closeable socket = wire.socket();
                RemoteServer member =
                        RemoteServer.over(wire.authority(), wire.in(), wire.out(), socket);
                RemoteResponse response = member.send(request, Duration.ZERO)) {
            return new WholeResponse(response, MAX_RESPONSE_BYTES);
        }
    }

    private Wire connect() throws IOException {
        Endpoint endpoint = Endpoint.parse(config.endpoints().getFirst());
        Dialer dialer =
                new Dialer(
                        Client.security(config, endpoint),
                        config.keepAliveTime(),
                        config.keepAliveTimeout());
        try {
            return dialer.wire(endpoint, deadline, "http/1.1");
        } catch (DialException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
