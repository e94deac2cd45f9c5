package io.jarnetes.apiserver.server.http.memory;

import io.jarnetes.base.Heap;
import io.jarnetes.net.server.ConnectionBudget;
import java.util.function.IntSupplier;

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

    /** The whole share of bodies takes a third of the heap, which a well-filled one can't spare. */
    private static final int CROWDED_FACTOR = 4;

    public static ServerMemory of(Heap heap) {
        long heapBytes = heap.usableBytes();
        IntSupplier factor = () -> heap.mayHold(heapBytes / 2) ? CROWDED_FACTOR : 1;
        return new ServerMemory(
                new ConnectionBudget(heapBytes / 4),
                new Reservations(heapBytes / 32, Reservations.MAX_WAIT, factor),
                new Reservations(heapBytes / 8, Reservations.MAX_WAIT),
                new Backlog(heapBytes / 16, heapBytes / 5));
    }
}
