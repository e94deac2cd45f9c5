package io.jarnetes.kubeclient.http;

import java.io.IOException;

/** A request whose connection or stream ended before the response was complete. */
public final class LostRequestException extends IOException {
    private static final long serialVersionUID = 1;

    private final boolean unprocessed;

    public LostRequestException(String message, boolean unprocessed) {
        super(message);
        this.unprocessed = unprocessed;
    }

    /** Whether the server has promised that it did nothing (RFC 9113, section 8.7). */
    public boolean unprocessed() {
        return unprocessed;
    }
}
