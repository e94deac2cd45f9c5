package io.jarnetes.apiserver.json.tree;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads and writes an object's {@code metadata}. */
public final class Meta {

    private Meta() {}

    /** The object's metadata, which is created if it is missing. */
    public static ObjectNode of(ObjectNode object) {
        return object.get("metadata") instanceof ObjectNode metadata
                ? metadata
                : object.putObject("metadata");
    }

    /** A text field; empty if it is missing. */
    public static String text(ObjectNode object, String field) {
        return object.path("metadata").path(field).asString("");
    }

    public static String name(ObjectNode object) {
        return text(object, "name");
    }

    public static String namespace(ObjectNode object) {
        return text(object, "namespace");
    }

    public static String uid(ObjectNode object) {
        return text(object, "uid");
    }

    public static String resourceVersion(ObjectNode object) {
        return text(object, "resourceVersion");
    }

    public static long generation(ObjectNode object) {
        return object.path("metadata").path("generation").asLong(0);
    }

    public static boolean deleting(ObjectNode object) {
        return !text(object, "deletionTimestamp").isEmpty();
    }

    /** In seconds; null if it isn't set. */
    public static @Nullable Long deletionGracePeriod(ObjectNode object) {
        JsonNode seconds = object.path("metadata").path("deletionGracePeriodSeconds");
        return seconds.isNumber() ? Long.valueOf(seconds.asLong()) : null;
    }

    public static List<String> finalizers(ObjectNode object) {
        return Trees.texts(object.path("metadata").path("finalizers"));
    }

    /** Sets the finalizers; removes the field if the list is empty. */
    public static void setFinalizers(ObjectNode object, List<String> finalizers) {
        if (finalizers.isEmpty()) {
            of(object).remove("finalizers");
        } else {
            ArrayNode array = of(object).putArray("finalizers");
            finalizers.forEach(array::add);
        }
    }

    public static Map<String, String> labels(ObjectNode object) {
        return Trees.map(object.path("metadata").path("labels"));
    }

    public static Map<String, String> annotations(ObjectNode object) {
        return Trees.map(object.path("metadata").path("annotations"));
    }

    /**
     * Copies a field from {@code from} to {@code to}; removes it if {@code from} doesn't have it.
     */
    public static void copyField(ObjectNode from, ObjectNode to, String field) {
        JsonNode value = from.get(field);
        if (value == null) {
            to.remove(field);
        } else {
            to.set(field, value.deepCopy());
        }
    }
}
