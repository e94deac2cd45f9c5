package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;

/** The counters in the status of a workload. */
public final class ReplicaCounters {

    private static final List<String> OF_REPLICA_SET =
            List.of(
                    "replicas",
                    "fullyLabeledReplicas",
                    "readyReplicas",
                    "availableReplicas",
                    "observedGeneration",
                    "terminatingReplicas");

    private ReplicaCounters() {}

    /** Also for ReplicationControllers, which only lack {@code terminatingReplicas}. */
    public static void ofReplicaSet(Field status) {
        List<String> parts = List.of("fullyLabeledReplicas", "readyReplicas", "availableReplicas");
        validate(status, OF_REPLICA_SET, parts, "readyReplicas");
    }

    /**
     * @param counters none may be negative
     * @param parts the counters that can't exceed {@code replicas}
     * @param ready how the kind's error names {@code readyReplicas}
     */
    public static void validate(
            Field status, List<String> counters, List<String> parts, String ready) {
        counters.forEach(counter -> status.at(counter).nonNegative());
        parts.forEach(part -> atMost(status.at(part), status.at("replicas"), "status.replicas"));
        atMost(status.at("availableReplicas"), status.at("readyReplicas"), ready);
    }

    private static void atMost(Field counter, Field limit, String limitName) {
        if (counter.number() > limit.number()) {
            counter.invalidNumber("cannot be greater than " + limitName);
        }
    }
}
