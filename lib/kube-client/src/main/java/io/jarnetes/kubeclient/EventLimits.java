package io.jarnetes.kubeclient;

/**
 * The sizes of an {@link EventRecorder}. They grow with the heap, as the number of Pods does.
 *
 * @param queueLength for each writer
 * @param remembered how many Events can have their count increased
 */
record EventLimits(int writers, int queueLength, int remembered) {

    /**
     * For all writers together. A single writer falls behind while a cluster is filled, and a
     * thousand ReplicaSets have 25,000 occurrences.
     */
    private static final int MAX_QUEUED = 32_000;

    private static final int MAX_WAITING = 1000;

    /** A full queue then takes about a hundredth of the heap. */
    private static final int HEAP_BYTES_PER_QUEUED = 64 << 10;

    /** As in client-go. */
    private static final int REMEMBERED_CORE = 4096;

    /**
     * client-go has no limit here. A pending Pod that was forgotten gets a new Event with each
     * attempt to schedule it.
     */
    private static final int MAX_REMEMBERED_V1 = 1 << 17;

    /** Roughly the heap that a Pod needs, so we can remember one Event per Pod. */
    private static final int HEAP_BYTES_PER_REMEMBERED = 24 << 10;

    static EventLimits of(EventRecorder.Style style, long heapBytes) {
        int queued = Math.clamp(heapBytes / HEAP_BYTES_PER_QUEUED, 2 * MAX_WAITING, MAX_QUEUED);
        if (style == EventRecorder.Style.CORE) {
            return new EventLimits(1, queued, REMEMBERED_CORE);
        }
        // As in client-go, only the newer API is written concurrently. A single writer would fall
        // behind the scheduler's bindings, and lose most events of a large workload.
        int writers = ApiClient.MAX_IN_FLIGHT;
        return new EventLimits(
                writers,
                queued / writers,
                Math.clamp(
                        heapBytes / HEAP_BYTES_PER_REMEMBERED, REMEMBERED_CORE, MAX_REMEMBERED_V1));
    }

    /** How many Events a writer holds back during a backlog. That must never fill its queue. */
    int waiting() {
        return Math.min(MAX_WAITING, queueLength / 2);
    }
}
