package io.jarnetes.status;

import io.jarnetes.cluster.text.Command;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One admission or conversion webhook.
 *
 * @param kind the kind of its configuration or CRD, as kubectl spells it
 * @param owner the name of that object
 * @param target its URL, or its Service as NAMESPACE/NAME
 */
public record Webhook(String kind, String owner, String name, String target, Obstacle obstacle) {
    public enum Obstacle {
        /** It may answer, or its failure blocks no request. */
        NONE,
        NO_SERVICE,
        NO_ENDPOINTS,
        CLOSED_PORT,
        /** Its ready Pods are simulated, and it isn't skipped. */
        SIMULATED
    }

    boolean isDead() {
        return obstacle != Obstacle.NONE;
    }

    boolean hasUrl() {
        return target.contains("://");
    }

    ObjectName configuration() {
        return new ObjectName(kind, "", owner);
    }

    /** One command for each configuration. kubectl merges the list by the webhooks' names. */
    static List<Command> setFailurePolicy(Evidence seen, List<Webhook> webhooks, String policy) {
        Map<ObjectName, String> entries = new LinkedHashMap<>();
        for (Webhook each : webhooks) {
            String entry = "{name: %s, failurePolicy: %s}".formatted(each.name, policy);
            entries.merge(each.configuration(), entry, (first, next) -> first + ", " + next);
        }
        List<Command> commands = new ArrayList<>();
        entries.forEach((object, list) ->
                commands.add(
                        seen.kubectl(
                                "patch",
                                object.kind(),
                                object.name(),
                                "-p",
                                "webhooks: [" + list + "]")));
        return commands;
    }
}
