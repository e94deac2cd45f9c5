package io.jarnetes.kubemodel;

import java.time.Instant;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;
import tools.jackson.databind.node.ObjectNode;

/** An entry of {@code status.conditions}; if the object has no such entry, all texts are empty. */
public record Condition(JsonNode tree) {

    /**
     * @param status the {@code status} of any object
     */
    public static Condition of(JsonNode status, String type) {
        for (JsonNode condition : status.path("conditions")) {
            if (Trees.text(condition, "type").equals(type)) {
                return new Condition(condition);
            }
        }
        return new Condition(MissingNode.getInstance());
    }

    static List<Condition> all(JsonNode status) {
        return Trees.all(status.path("conditions"), Condition::new);
    }

    /** The condition that says why a pod is about to be evicted. */
    public static ObjectNode disruptionTarget(Instant now, String reason, String message) {
        return Trees.object()
                .put("type", "DisruptionTarget")
                .put("status", "True")
                .put("lastTransitionTime", KubeObject.time(now))
                .put("reason", reason)
                .put("message", message);
    }

    public boolean exists() {
        return !tree.isMissingNode();
    }

    public String type() {
        return Trees.text(tree, "type");
    }

    /** {@code True}, {@code False} or {@code Unknown}. */
    public String status() {
        return Trees.text(tree, "status");
    }

    public boolean isTrue() {
        return status().equals("True");
    }

    public boolean isFalse() {
        return status().equals("False");
    }

    public String reason() {
        return Trees.text(tree, "reason");
    }

    public String message() {
        return Trees.text(tree, "message");
    }

    /** When the status changed, as the API writes it. */
    public String lastTransitionTime() {
        return Trees.text(tree, "lastTransitionTime");
    }

    /** Only Deployments and CertificateSigningRequests have it. */
    public String lastUpdateTime() {
        return Trees.text(tree, "lastUpdateTime");
    }

    /** Only nodes have it. */
    public String lastHeartbeatTime() {
        return Trees.text(tree, "lastHeartbeatTime");
    }
}
