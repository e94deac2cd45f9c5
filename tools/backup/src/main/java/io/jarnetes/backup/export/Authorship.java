package io.jarnetes.backup.export;

import io.jarnetes.backup.values.Ref;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** Tells from an object's managedFields what its author wrote. Admission leaves no trace there. */
record Authorship(JsonNode stored) {
    /** The second one gets all fields of an object that had no managers. */
    private static final Set<String> CLUSTER =
            Set.of("kube-controller-manager", "before-first-apply");

    boolean isKnown() {
        return !stored.at("/metadata/managedFields").isEmpty();
    }

    /**
     * @param field such as {@code /f:spec/f:nodeName}
     */
    boolean wrote(String field) {
        return stored.at("/metadata/managedFields")
                .valueStream()
                .filter(entry -> !CLUSTER.contains(Ref.text(entry, "/manager")))
                .anyMatch(entry -> !entry.at("/fieldsV1" + field).isMissingNode());
    }

    boolean wroteItem(String list, String name) {
        return wrote("%s/k:{\"name\":\"%s\"}".formatted(list, name));
    }

    /**
     * @param parent of the metadata; empty for the object itself
     */
    boolean wroteLabel(String parent, String label) {
        return wrote(parent + "/f:metadata/f:labels/f:" + label.replace("/", "~1"));
    }
}
