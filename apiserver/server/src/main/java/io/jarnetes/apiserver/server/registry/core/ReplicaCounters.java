package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;

/** The counters in the status of a workload. */
public final class ReplicaCounters {

    private ReplicaCounters() {}

    /** Checks the counters in a workload's status, some of which can't exceed others. */
    public static void counters(
            Field status, List<String> counters, List<String> withinAll, String available) {
        counters.forEach(field -> status.at(field).nonNegative());
        long all = status.at("replicas").number();
        for (String field : withinAll) {
            if (status.at(field).number() > all) {
                above(status.at(field), "cannot be greater than status.replicas");
            }
        }
        if (status.at("availableReplicas").number() > status.at("readyReplicas").number()) {
            above(status.at("availableReplicas"), "cannot be greater than " + available);
        }
    }

    private static void above(Field counter, String detail) {
        counter.errors().invalid(counter.path(), counter.number(), detail);
    }
}
