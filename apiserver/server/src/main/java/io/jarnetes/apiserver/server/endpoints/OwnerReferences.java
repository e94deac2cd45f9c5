package io.jarnetes.apiserver.server.endpoints;

import io.jarnetes.apiserver.json.tree.Meta;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Drops duplicate entries of {@code metadata.ownerReferences}, with a warning. */
final class OwnerReferences {

    private static final String WARNING =
            "; API server dedups owner references in 1.20+, and may reject such requests as early"
                    + " as 1.24; please fix your requests; duplicate UID(s) observed: ";

    private OwnerReferences() {}

    /**
     * @param admitted whether mutating admission has already seen the object
     */
    static void dropDoubles(ObjectNode object, boolean admitted, Consumer<String> warnings) {
        if (!(object.path("metadata").get("ownerReferences") instanceof ArrayNode references)) {
            return;
        }
        Set<JsonNode> owners = new LinkedHashSet<>();
        List<String> doubles = new ArrayList<>();
        for (JsonNode reference : references) {
            if (!owners.add(reference)) {
                doubles.add(reference.path("uid").asString(""));
            }
        }
        if (!doubles.isEmpty()) {
            warnings.accept(
                    ".metadata.ownerReferences contains duplicate entries"
                            + (admitted ? " after mutating admission happens" : "")
                            + WARNING
                            + String.join(", ", doubles));
            Meta.of(object).putArray("ownerReferences").addAll(owners);
        }
    }
}
