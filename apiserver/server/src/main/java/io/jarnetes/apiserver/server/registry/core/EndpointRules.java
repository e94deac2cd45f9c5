package io.jarnetes.apiserver.server.registry.core;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** Endpoints and EndpointSlices. */
public final class EndpointRules {

    public static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");

    private EndpointRules() {}

    /**
     * Whether one of these controllers maintains the object. Its addresses aren't checked for
     * warnings then: they are well-formed, and there are very many.
     */
    public static boolean madeBy(JsonNode object, String label, List<String> controllers) {
        JsonNode labels = object.path("metadata").path("labels");
        return controllers.contains(labels.path(label).asString(""));
    }
}
