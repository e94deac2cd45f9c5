package io.jarnetes.apiserver.server.capacity;

import io.jarnetes.apiserver.server.storage.Lister;
import io.jarnetes.apiserver.server.storage.Storage;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * Estimates the memory that accepted Pods will still take. A Pod nearly doubles when it starts, by
 * writes that are never refused, and a controller creates Pods faster than they start.
 */
final class PodGrowth {
    /** Its status in the cache and the informers, and its simulated node's state. */
    private static final long BYTES_PER_POD = 6 * 1024;

    private static final int SAMPLE_PODS = 100;

    private PodGrowth() {}

    /** Returns 0 without reading any Pod if the result would be below {@code leastBytes}. */
    static long bytes(Storage storage, long leastBytes) {
        Lister pods = storage.lister("", "pods");
        if (pods == null || pods.count() * BYTES_PER_POD < leastBytes) {
            return 0;
        }
        List<JsonNode> sample =
                pods.sample(SAMPLE_PODS).stream()
                        .map(pod -> pod.treeWithoutManagedFields().path("status"))
                        .toList();
        // Without a scheduler, as with --api-only, Pods stay as they are.
        if (sample.stream().noneMatch(status -> status.has("conditions"))) {
            return 0;
        }
        long waiting = sample.stream().filter(status -> !status.has("containerStatuses")).count();
        return pods.count() * BYTES_PER_POD * waiting / sample.size();
    }
}
