package io.jarnetes.etcd.server.gateway;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import io.jarnetes.text.BadJsonException;
import io.jarnetes.text.JsonScanner;
import java.io.ByteArrayOutputStream;

/**
 * A call whose requests arrive as messages of a WebSocket. All messages together form one text, so
 * a request may span several messages, and a message may contain several requests. Used on the
 * connection's event loop.
 */
public final class GatewaySocket {
    /** How many requests may wait for the service; if there are more, the client has to wait. */
    private static final int MAX_WAITING = 16;

    private final GatewayClient client;
    private final Descriptor type;
    private final boolean many;
    private final int maxBytes;
    private final ByteArrayOutputStream text = new ByteArrayOutputStream();
    private boolean ended;

    /**
     * @param many whether the method takes more than one request
     * @param maxBytes the largest size of a request in JSON
     */
    GatewaySocket(GatewayClient client, Descriptor type, boolean many, int maxBytes) {
        this.client = client;
        this.type = type;
        this.many = many;
        this.maxBytes = maxBytes;
    }

    /** A message of the client. */
    public void message(byte[] part) {
        if (ended) {
            return;
        }
        text.writeBytes(part);
        text.write('\n');
        byte[] all = text.toByteArray();
        text.reset();
        int at = JsonScanner.skipSpace(all, 0);
        try {
            while (at < all.length && !ended) {
                int end = JsonScanner.end(all, at);
                DynamicMessage request = JsonRequests.parse(type, all, at);
                at = JsonScanner.skipSpace(all, end);
                client.call().send(request);
                if (!many) {
                    end();
                }
            }
        } catch (BadJsonException e) {
            if (e.isIncomplete() && all.length - at < maxBytes) {
                text.write(all, at, all.length - at);
            } else {
                // Like upstream, the call continues with the earlier requests.
                end();
            }
        }
    }

    private void end() {
        ended = true;
        client.call().halfClose();
    }

    /**
     * Whether the client should send nothing for now; {@code Reply.taken} signals when it may send
     * again.
     */
    public boolean isBusy() {
        return client.call().waiting() >= MAX_WAITING;
    }

    /** The client can receive more lines. */
    public void ready() {
        client.ready();
    }

    /** The client has disconnected. */
    public void gone() {
        client.gone();
    }
}
