package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.FieldSchema;
import io.jarnetes.apiserver.schema.FieldSchema.Shape;
import io.jarnetes.apiserver.schema.ScalarType;
import io.jarnetes.apiserver.schema.TypeSchema;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * How the beta versions in which older API servers stored objects differ from their successors. All
 * other fields have kept their names and protobuf numbers.
 */
final class BetaForms {
    private static final String ZONE = "topology.kubernetes.io/zone";
    private static final String HOST = "kubernetes.io/hostname";

    private BetaForms() {}

    /** The field that had this number in the beta version of a type. */
    static @Nullable FieldSchema numbered(TypeSchema type, int number) {
        if (number <= 2 && type.name().endsWith(".IngressBackend")) {
            return number == 1
                    ? FieldSchema.custom("serviceName", Shape.SINGLE, ScalarType.STRING, "")
                    : FieldSchema.custom("servicePort", Shape.SINGLE, ScalarType.INT_OR_STRING, "");
        }
        boolean hints = number == 7 && type.name().endsWith(".Endpoint");
        return hints ? type.field("hints") : type.numbered(number);
    }

    /** Changes an object of a beta version as upstream's conversion did. */
    static void upgrade(String kind, ObjectNode object) {
        JsonNode spec = object.path("spec");
        switch (kind) {
            case "Ingress" -> ingress(spec);
            case "EndpointSlice" -> object.path("endpoints").forEach(BetaForms::endpoint);
            case "PriorityLevelConfiguration" ->
                    rename(
                            spec.path("limited"),
                            "assuredConcurrencyShares",
                            "nominalConcurrencyShares");
            case "PodDisruptionBudget" -> {
                // An empty selector matched no Pod, and would now match all.
                if (spec.get("selector") instanceof ObjectNode selector && selector.isEmpty()) {
                    selector.putArray("matchExpressions")
                            .addObject()
                            .put("key", "pdb.kubernetes.io/deprecated-v1beta1-empty-selector-match")
                            .put("operator", "Exists");
                }
            }
            default -> {}
        }
    }

    private static void ingress(JsonNode spec) {
        rename(spec, "backend", "defaultBackend");
        backend(spec.path("defaultBackend"));
        for (JsonNode rule : spec.path("rules")) {
            for (JsonNode path : rule.path("http").path("paths")) {
                backend(path.path("backend"));
                if (path instanceof ObjectNode object && !path.has("pathType")) {
                    object.put("pathType", "ImplementationSpecific");
                }
            }
        }
    }

    private static void backend(JsonNode node) {
        if (node instanceof ObjectNode backend) {
            JsonNode name = backend.remove("serviceName");
            JsonNode port = backend.remove("servicePort");
            if (name != null && port != null && !name.asString("").isEmpty()) {
                backend.putObject("service")
                        .set("name", name)
                        .putObject("port")
                        .set(port.isString() ? "name" : "number", port);
            }
        }
    }

    private static void endpoint(JsonNode node) {
        rename(node, "topology", "deprecatedTopology");
        if (node instanceof ObjectNode endpoint
                && node.get("deprecatedTopology") instanceof ObjectNode topology) {
            if (topology.has(ZONE)) {
                endpoint.set("zone", topology.remove(ZONE));
            }
            if (topology.path(HOST).equals(endpoint.get("nodeName"))) {
                topology.remove(HOST);
            }
        }
    }

    private static void rename(JsonNode node, String from, String to) {
        if (node instanceof ObjectNode object && object.has(from)) {
            object.set(to, object.remove(from));
        }
    }
}
