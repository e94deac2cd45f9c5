package io.jarnetes.apiserver.server.admission;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Undoes changes of webhooks and policies that leave {@code managedFields} unreadable. */
final class ManagedFieldsGuard {

    private ManagedFieldsGuard() {}

    /**
     * @param before the field before admission; null if there was none
     */
    static void check(AdmissionAttributes attributes, @Nullable JsonNode before) {
        if (!(Trees.at(attributes.object(), "metadata") instanceof ObjectNode metadata)) {
            return;
        }
        String problem = problem(metadata.path("managedFields"));
        if (problem.isEmpty()) {
            return;
        }
        if (before == null) {
            metadata.remove("managedFields");
        } else {
            metadata.set("managedFields", before);
        }
        attributes
                .warnings()
                .accept(
                        ".metadata.managedFields was in an invalid state after admission; this"
                                + " could be caused by an outdated mutating admission controller;"
                                + " please fix your requests: "
                                + problem);
    }

    private static String problem(JsonNode entries) {
        for (int i = 0; i < entries.size(); i++) {
            JsonNode entry = entries.path(i);
            String type = Trees.text(entry, "fieldsType");
            if (!List.of("Apply", "Update").contains(Trees.text(entry, "operation"))) {
                return "operation must be `Apply` or `Update`";
            }
            if (Trees.text(entry, "apiVersion").isEmpty()) {
                return "apiVersion must not be empty";
            }
            if (!type.equals("FieldsV1")) {
                return (type.isEmpty()
                                ? "missing fieldsType"
                                : "invalid fieldsType " + GoQuote.of(type))
                        + " in managed fields entry "
                        + i;
            }
        }
        return "";
    }
}
