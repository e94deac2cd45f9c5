package io.jarnetes.net.server;

import io.netty.channel.ChannelFuture;

/** The client closed the connection before the response was complete, so no error can be sent. */
public final class ResponseClosedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ResponseClosedException(String message) {
        super(message, null, false, false);
    }

    /** Waits until a write has reached the network, and throws if it never will. */
    public static void unlessSent(ChannelFuture write) {
        try {
            if (!write.await().isSuccess()) {
                throw new ResponseClosedException("the client closed the connection");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ResponseClosedException("interrupted while waiting for a slow client");
        }
    }
}
