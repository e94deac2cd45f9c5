package io.jarnetes.apiserver.server.registry.managedfields;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.kubemodel.GoJson;
import io.jarnetes.kubemodel.Trees;
import tools.jackson.databind.node.ObjectNode;

/**
 * The annotation of client-side apply. Server-side apply by the manager {@code kubectl} respects
 * it: fields in it can be taken over without a conflict, and the annotation is kept up to date.
 */
final class LastApplied {

    private static final String ANNOTATION = "kubectl.kubernetes.io/last-applied-configuration";
    private static final String MANAGER = "kubectl";

    /** The limit of all annotations together, keys included. */
    private static final int MAX_ANNOTATIONS_BYTES = 256 * 1024;

    private LastApplied() {}

    /**
     * The fields in the annotation whose values equal those of the object; empty for another
     * manager, or without a readable annotation in this version.
     */
    static FieldSet allowed(Shape shape, ObjectNode live, String manager) {
        String text = Meta.annotations(live).getOrDefault(ANNOTATION, "");
        if (!manager.equals(MANAGER) || text.isEmpty()) {
            return new FieldSet();
        }
        ObjectNode last;
        try {
            if (!(GoNumbers.of(RawTree.read(text.getBytes(UTF_8), MediaType.JSON).tree())
                    instanceof ObjectNode read)) {
                return new FieldSet();
            }
            last = read;
        } catch (DecodeException e) {
            return new FieldSet();
        }
        if (!last.path("apiVersion").equals(live.path("apiVersion"))
                || Trees.text(last, "kind").isEmpty()
                || !TypedConfig.errors(shape, last).isEmpty()) {
            return new FieldSet();
        }
        Comparison differences = Comparison.of(shape, last, live, false);
        return AppliedSet.of(shape, last).minus(differences.written()).minus(differences.removed());
    }

    /** Writes the configuration into the annotation, if the object has one. */
    static void renew(ObjectNode object, ObjectNode config, String manager) {
        if (!manager.equals(MANAGER)
                || Meta.annotations(object).getOrDefault(ANNOTATION, "").isEmpty()) {
            return;
        }
        ObjectNode copy = config.deepCopy();
        if (copy.path("metadata").path("annotations") instanceof ObjectNode annotations) {
            annotations.remove(ANNOTATION);
            if (annotations.isEmpty()) {
                Meta.of(copy).remove("annotations");
            }
        }
        ObjectNode annotations = Trees.child(Meta.of(object), "annotations");
        // Upstream's encoder ends a document with a line feed.
        annotations.put(ANNOTATION, GoJson.text(copy) + "\n");
        int bytes =
                Meta.annotations(object).entrySet().stream()
                        .mapToInt(each -> bytes(each.getKey()) + bytes(each.getValue()))
                        .sum();
        if (bytes > MAX_ANNOTATIONS_BYTES) {
            annotations.remove(ANNOTATION);
        }
    }

    private static int bytes(String text) {
        return text.getBytes(UTF_8).length;
    }
}
