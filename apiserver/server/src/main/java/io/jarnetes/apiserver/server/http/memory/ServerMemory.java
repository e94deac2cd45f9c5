package io.jarnetes.apiserver.server.http.memory;

import io.jarnetes.net.server.ConnectionBudget;

/**
 * The shares of the heap that clients can occupy. They are listed in docs/reference/limits.md.
 *
 * @param bodies is small, because a body takes about ten times its size while it is served
 */
public record ServerMemory(
        ConnectionBudget connections,
        Reservations bodies,
        Reservations responses,
        Backlog backlog) {

    /** Bodies and responses up to this size need no reservation. */
    public static final int SMALL_BYTES = 32 * 1024;

    public static ServerMemory of(long heapBytes) {
        return new ServerMemory(
                new ConnectionBudget(heapBytes / 4),
                new Reservations(heapBytes / 32, Reservations.MAX_WAIT),
                new Reservations(heapBytes / 8, Reservations.MAX_WAIT),
                new Backlog(heapBytes / 16, heapBytes / 5));
    }
}
