package io.jarnetes.apiserver.server.http.memory;

/** A request that holds memory. Its methods are called by other requests' threads. */
public interface Holder {

    /** For how long it has been waiting for its client to send or read; 0 if it isn't waiting. */
    long stalledNanos();

    /** Whether its client is gone. */
    boolean closed();

    /** Breaks the request off, so that its thread lets go of the memory. */
    void cancel();
}
