package io.jarnetes.apiserver.server.customresources;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.GoText;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupVersionKind;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * One object in a conversion webhook's response, which may differ from the original in its labels,
 * its annotations and its body.
 */
record ConvertedObject(ObjectNode original, ObjectNode converted) {

    /** Why the object isn't of the wanted version and kind; empty if it is. */
    String wrongType(GroupVersionKind wanted) {
        GroupVersionKind found = GroupVersionKind.of(converted);
        if (!found.groupVersion().equals(wanted.groupVersion())) {
            return "invalid groupVersion (expected %s, received %s)"
                    .formatted(wanted.groupVersion(), found.groupVersion());
        }
        return found.equals(wanted)
                ? ""
                : "invalid kind (expected %s, received %s)".formatted(wanted.kind(), found.kind());
    }

    /** Why it is another object than the original; empty if it is the same. */
    String wrongIdentity() {
        for (String field : List.of("name", "namespace", "uid")) {
            String before = Trees.text(original, "metadata", field);
            String after = Trees.text(converted, "metadata", field);
            if (!before.equals(after)) {
                return "must have the same %s: %s != %s"
                        .formatted(field.equals("uid") ? "UID" : field, before, after);
            }
        }
        return "";
    }

    /** Why its labels or annotations are refused; empty if they aren't. */
    String wrongMetadata() {
        if (!converted.path("metadata").isObject()) {
            return "missing metadata in converted object";
        }
        String labels = wrongMap("labels");
        return labels.isEmpty() ? wrongMap("annotations") : labels;
    }

    private String wrongMap(String field) {
        JsonNode map = converted.path("metadata").path(field);
        if (map.isMissingNode()
                || map.isNull()
                || map.equals(original.path("metadata").path(field))) {
            return "";
        }
        if (!map.isObject()) {
            return "invalid metadata.%s of type %s in converted object"
                    .formatted(field, GoText.typeName(map));
        }
        for (Map.Entry<String, JsonNode> each : map.properties()) {
            if (!each.getValue().isString()) {
                return "metadata.%s[%s] must be a string, but is %s in converted object"
                        .formatted(field, each.getKey(), GoText.typeName(each.getValue()));
            }
        }
        FieldErrors errors = new FieldErrors();
        if (field.equals("labels")) {
            MetaValidation.labels(new Field(map, "metadata.labels", errors));
        } else {
            MetaValidation.annotations(new Field(map, "metadata.annotation", errors));
        }
        return errors.isEmpty() ? "" : Aggregate.text(errors.all());
    }

    /** The converted object with the rest of the original's metadata. */
    ObjectNode restored() {
        ObjectNode metadata = Meta.of(original).deepCopy();
        for (String field : List.of("labels", "annotations")) {
            Meta.copyField(Meta.of(converted), metadata, field);
        }
        return converted.set("metadata", metadata.removeNulls());
    }
}
