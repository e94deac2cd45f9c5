package io.jarnetes.launcher.observe;

import io.jarnetes.launcher.network.ApiProbe;
import tools.jackson.databind.JsonNode;

/** Reads the Ready condition of a Node. */
final class NodeStatus {

    private NodeStatus() {}

    /**
     * A Node stays Ready for a while after its kubelet has gone, and is so before it can serve
     * logs.
     */
    static boolean kubeletAnswers(ApiProbe api, String node) {
        return api.get("/api/v1/nodes/" + node + "/proxy/healthz").isPresent();
    }

    static boolean ready(JsonNode node) {
        for (JsonNode condition : node.path("status").path("conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return condition.path("status").asString("").equals("True");
            }
        }
        return false;
    }
}
