package io.jarnetes.controllermanager.framework;

import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Instant;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Edits the list {@code conditions} in a status. */
public final class Conditions {

    private Conditions() {}

    /**
     * Sets a condition in place, or at the end if it is new. lastTransitionTime only changes when
     * the status does.
     *
     * @return whether anything changed
     */
    public static boolean set(
            ObjectNode status,
            String type,
            String value,
            String reason,
            String message,
            Instant now) {
        ObjectNode condition = Json.of("type", type, "status", value);
        Condition before = Condition.of(status, type);
        boolean same = before.status().equals(value);
        condition.put(
                "lastTransitionTime", same ? before.lastTransitionTime() : KubeObject.time(now));
        Trees.putUnlessEmpty(condition, "reason", reason);
        Trees.putUnlessEmpty(condition, "message", message);
        if (same && before.reason().equals(reason) && before.message().equals(message)) {
            return false;
        }
        if (before.tree() instanceof ObjectNode there) {
            there.setAll(condition);
        } else {
            status.withArrayProperty("conditions").add(condition);
        }
        return true;
    }

    /** Removes a condition, and the whole list with its last element. */
    public static boolean remove(ObjectNode status, String type) {
        if (!(status.path("conditions") instanceof ArrayNode conditions)) {
            return false;
        }
        int before = conditions.size();
        conditions.removeIf(one -> new Condition(one).type().equals(type));
        if (conditions.isEmpty()) {
            status.remove("conditions");
        }
        return conditions.size() < before;
    }
}
