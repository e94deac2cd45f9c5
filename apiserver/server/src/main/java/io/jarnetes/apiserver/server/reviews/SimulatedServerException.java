package io.jarnetes.apiserver.server.reviews;

import java.io.IOException;

/** Only simulated pods can be behind a Service, so no server can ever respond. */
public final class SimulatedServerException extends IOException {

    private static final long serialVersionUID = 1;

    private final boolean ready;

    SimulatedServerException(String message, boolean ready) {
        super(message);
        this.ready = ready;
    }

    /** Whether the Service has ready endpoints. */
    public boolean isReady() {
        return ready;
    }
}
