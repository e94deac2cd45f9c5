package io.jarnetes.etcd.server.exchange;

import io.netty.buffer.ByteBuf;

/**
 * A request with a body or with a response in parts. All methods are called on the connection's
 * event loop.
 */
public interface Exchange {
    /** A part of the request's body. */
    void body(ByteBuf part);

    /** The memory that the body takes so far. */
    long bodyBytes();

    /**
     * Whether the request is cancelled when the client closes its sending side, which looks the
     * same as a client that has gone.
     */
    boolean endsWithInput();

    /** The whole request has arrived, and all earlier ones are answered. */
    void answer(Reply reply);

    /** The client can receive more lines. */
    default void ready() {}

    /** The client has disconnected. */
    default void gone() {}
}
