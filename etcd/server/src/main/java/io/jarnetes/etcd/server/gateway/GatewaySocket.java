package io.jarnetes.etcd.server.gateway;

/**
 * A call whose requests arrive as messages of a WebSocket. All messages together form one text, so
 * a request may span several messages, and a message may contain several requests. Used on the
 * connection's event loop.
 */
public final class GatewaySocket {
    private final GatewayCall<?, ?> call;
    private final RequestText text;

    GatewaySocket(GatewayCall<?, ?> call, RequestText text) {
        this.call = call;
        this.text = text;
    }

    /**
     * A frame of the client.
     *
     * @param last whether it ends its message
     */
    public void message(byte[] part, boolean last) {
        text.add(part, last);
        call.deliver();
    }

    /**
     * Whether the client should send nothing for now; {@code Reply.taken} signals when it may send
     * again.
     */
    public boolean isBusy() {
        return text.hasUnread();
    }

    /** The client can receive more lines. */
    public void ready() {
        call.ready();
    }

    /** The client has disconnected. */
    public void gone() {
        call.cancel();
    }
}
