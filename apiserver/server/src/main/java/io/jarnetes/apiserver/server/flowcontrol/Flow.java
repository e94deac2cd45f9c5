package io.jarnetes.apiserver.server.flowcontrol;

import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/** A FlowSchema, and the priority level that it assigns requests to. */
public final class Flow {

    private final String name;
    private final String uid;
    private final String distinguisher;
    private final List<FlowRule> rules;
    private final Level level;
    private final FlowMetrics.Series metrics;

    Flow(ObjectNode schema, Level level, FlowMetrics metrics) {
        this.name = Trees.name(schema);
        this.uid = Trees.uid(schema);
        this.distinguisher = Trees.text(schema, "spec", "distinguisherMethod", "type");
        this.rules = Trees.items(schema, "spec", "rules").stream().map(FlowRule::new).toList();
        this.level = level;
        this.metrics = metrics.series(level.name(), name);
    }

    boolean matches(Attributes asked) {
        for (FlowRule rule : rules) {
            if (rule.matches(asked)) {
                return true;
            }
        }
        return false;
    }

    Level level() {
        return level;
    }

    FlowMetrics.Series metrics() {
        return metrics;
    }

    /** The UID of the schema, for the response's header. */
    public String schemaUid() {
        return uid;
    }

    /** The UID of the level, for the response's header. */
    public String levelUid() {
        return level.uid();
    }

    /** Identifies one flow of the schema: requests of the same flow share the same few queues. */
    long hash(Attributes asked) {
        String which =
                switch (distinguisher) {
                    case "ByUser" -> asked.user().name();
                    case "ByNamespace" -> asked.namespace();
                    default -> "";
                };
        // FNV-1a over both texts, with a separator after each.
        long hash = 0xcbf29ce484222325L;
        for (String text : List.of(name, which)) {
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            hash = (hash ^ 0xffff) * 0x100000001b3L;
        }
        // Mix the bits, because the lowest ones of this hash vary too little to deal queues evenly.
        hash ^= hash >>> 32;
        hash *= 0xd6e8feb86659fd93L;
        return (hash ^ hash >>> 32) & Long.MAX_VALUE;
    }
}
