package io.jarnetes.backup.export;

import io.jarnetes.backup.export.Export.Document;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.kubemodel.GoJson;
import java.nio.charset.StandardCharsets;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Merge patches for what a create can't set. Each also names its object. */
final class Patches {
    private Patches() {}

    static ObjectNode empty(ObjectNode object) {
        ObjectNode patch = only(object, "apiVersion", "kind", "metadata");
        return patch.set(
                "metadata", only(patch.withObjectProperty("metadata"), "name", "namespace"));
    }

    static ObjectNode named(String apiVersion, String kind, String name) {
        ObjectNode object =
                JsonNodeFactory.instance
                        .objectNode()
                        .put("apiVersion", apiVersion)
                        .put("kind", kind);
        object.putObject("metadata").put("name", name);
        return object;
    }

    static ObjectNode retain(ObjectNode object, String policy) {
        ObjectNode patch = empty(object);
        patch.putObject("spec").put(policy, "Retain");
        return patch;
    }

    private static ObjectNode only(ObjectNode object, String... fields) {
        return object.objectNode().setAll(object).retain(fields);
    }

    /** A create gives all fields to its writer, whatever managedFields it has. */
    static ObjectNode managers(Document document) {
        ObjectNode patch = empty(document.manifest());
        ArrayNode entries = patch.withObjectProperty("metadata").putArray("managedFields");
        document.stored().at("/metadata/managedFields").forEach(entries::add);
        if (entries.isEmpty()) {
            // One empty entry clears the list.
            entries.addObject();
        }
        return patch;
    }

    /** A Go template that takes the owners, in the order of the references, for their new UIDs. */
    static String owners(Document document, List<JsonNode> references) {
        ObjectNode patch = managers(document);
        patch.withObjectProperty("metadata").putArray("ownerReferences").addAll(references);
        String template = literal(patch);
        StringBuilder going = new StringBuilder();
        for (int i = 0; i < references.size(); i++) {
            String owner = references.size() == 1 ? "" : "(index .items " + i + ")";
            going.append(' ').append(owner).append(".metadata.deletionTimestamp");
            String uid = Ref.text(references.get(i), "/uid");
            // The keys of managedFields have the reference's UID too, as JSON within a string.
            for (String form : List.of("\"uid\":\"%s\"", "\\\"uid\\\":\\\"%s\\\"")) {
                template =
                        template.replace(
                                form.formatted(uid),
                                form.formatted("{{" + owner + ".metadata.uid}}"));
            }
        }
        // An owner whose deletion began after the backup would take the object with it.
        return "{{if or false%s}} %s{{else}} %s{{end}}"
                .formatted(going, literal(managers(document)), template);
    }

    /**
     * A Go template that takes a PV. If that is Released, it becomes available for a PVC with its
     * last PVC's name. A bound PV stays as it is, or its PVC would be lost.
     */
    static String free(ObjectNode volume) {
        ObjectNode patch = empty(volume);
        patch.putObject("spec").putObject("claimRef").putNull("uid").putNull("resourceVersion");
        return "{{if eq .status.phase \"Released\" \"Failed\"}}%s{{else}}%s{{end}}"
                .formatted(" " + literal(patch), " " + literal(empty(volume)));
    }

    /** In JSON, two opening braces can only be part of a string. */
    static String literal(JsonNode value) {
        return json(value).replace("{{", "\\u007b\\u007b");
    }

    /** JSON that means the same if kubectl reads it as YAML. */
    static String json(JsonNode value) {
        return Manifest.NOT_YAML
                .matcher(new String(GoJson.compact(value), StandardCharsets.UTF_8))
                .replaceAll(found -> "\\\\u%04x".formatted((int) found.group().charAt(0)));
    }
}
