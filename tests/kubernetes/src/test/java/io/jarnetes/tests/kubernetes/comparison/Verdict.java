package io.jarnetes.tests.kubernetes.comparison;

import io.jarnetes.apiserver.server.ServedClient.Reply;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The parts of a response that depend neither on the time nor on the order of Go's maps. */
final class Verdict {

    private static final String UNDECLARED = "field not declared in schema";

    private Verdict() {}

    static JsonNode body(Reply reply) {
        return JsonMapper.shared().readTree(reply.body());
    }

    /** The status, and the object with its warnings or else the reasons for the refusal. */
    static String of(Reply reply) {
        if (reply.status() >= 400) {
            return refusal(reply);
        }
        String[] warnings = reply.headers().getOrDefault("Warning", "").split(" \\| ");
        return reply.status() + " " + object(body(reply)) + " " + new TreeSet<>(List.of(warnings));
    }

    /** The status, and the reasons for a refusal. */
    static String refusal(Reply reply) {
        JsonNode status = body(reply);
        String message = Trees.text(status, "message");
        Set<String> reasons = new TreeSet<>();
        for (JsonNode cause : status.path("details").path("causes")) {
            reasons.add(Trees.text(cause, "field") + ": " + Trees.text(cause, "message"));
        }
        // Upstream stops at whichever undeclared or malformed field it meets first.
        if (message.contains(UNDECLARED)) {
            reasons = Set.of(UNDECLARED);
        } else if (reply.status() == 400 || message.contains(" patch: Invalid value")) {
            reasons = Set.of("malformed");
        } else if (reasons.isEmpty()) {
            reasons.addAll(message.lines().toList());
        }
        return reply.status() + " " + reasons;
    }

    /** With the managers sorted by their text, because servers sort them by time. */
    static String object(JsonNode object) {
        JsonNode copy = GoJson.sorted(ServerPair.comparable(object));
        if (copy.get("metadata") instanceof ObjectNode metadata
                && metadata.path("labels").isEmpty()) {
            metadata.remove("labels");
        }
        if (copy.at("/metadata/managedFields") instanceof ArrayNode managers) {
            List<JsonNode> sorted =
                    managers.valueStream()
                            .sorted(Comparator.comparing(JsonNode::toString))
                            .toList();
            managers.removeAll().addAll(sorted);
        }
        return copy.toString();
    }
}
