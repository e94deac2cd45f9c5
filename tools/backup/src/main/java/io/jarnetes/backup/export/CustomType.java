package io.jarnetes.backup.export;

import io.jarnetes.apiserver.server.customresources.schema.Pruning;
import io.jarnetes.apiserver.server.customresources.schema.StructuralSchema;
import io.jarnetes.backup.values.Ref;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Fits custom resources to the CRD that will serve them. */
final class CustomType {
    private final JsonNode spec;
    private final Map<String, StructuralSchema> schemas = new HashMap<>();

    CustomType(ObjectNode crd) {
        spec = crd.path("spec");
    }

    boolean hasStatusSubresource(ObjectNode object) {
        return versionOf(object)
                .map(version -> version.path("subresources").has("status"))
                .orElse(false);
    }

    /**
     * Gives an object a served version, and drops the fields that the schema has lost since it was
     * stored, as a read does. An apply would be refused otherwise.
     *
     * @return false if only a conversion webhook could do that
     */
    boolean serve(ObjectNode object) {
        Optional<JsonNode> found = versionOf(object);
        if (found.isEmpty() && !Ref.text(spec, "/conversion/strategy").equals("Webhook")) {
            found =
                    served().max(
                                    Comparator.comparing(
                                            each -> each.path("storage").booleanValue(false)));
        }
        found.ifPresent(version -> {
            object.put("apiVersion", apiVersion(version));
            JsonNode schema = version.at("/schema/openAPIV3Schema");
            if (schema.isObject() && !spec.path("preserveUnknownFields").booleanValue(false)) {
                Pruning.pruneStored(
                        object,
                        schemas.computeIfAbsent(
                                apiVersion(version), _ -> StructuralSchema.ofResource(schema)));
            }
        });
        return found.isPresent();
    }

    private Optional<JsonNode> versionOf(ObjectNode object) {
        return served().filter(each -> apiVersion(each).equals(Ref.text(object, "/apiVersion")))
                .findFirst();
    }

    private Stream<JsonNode> served() {
        return spec.path("versions")
                .valueStream()
                .filter(each -> each.path("served").booleanValue(false));
    }

    private String apiVersion(JsonNode version) {
        return Ref.text(spec, "/group") + "/" + Ref.text(version, "/name");
    }

    /** Keeps the status. The new object has generation 1, so observed generations begin anew. */
    static void keepStatus(ObjectNode stored, ObjectNode manifest) {
        if (!stored.hasNonNull("status")) {
            return;
        }
        JsonNode status = stored.path("status").deepCopy();
        long generation = stored.at("/metadata/generation").longValue(1);
        Stream.concat(Stream.of(status), status.path("conditions").valueStream())
                .forEach(each -> {
                    JsonNode observed = each.path("observedGeneration");
                    if (observed.isIntegralNumber() && each instanceof ObjectNode parent) {
                        parent.put(
                                "observedGeneration", observed.longValue(0) == generation ? 1 : 0);
                    }
                });
        manifest.set("status", status);
    }
}
