package io.jarnetes.net.kubeconfig;

import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A part of a kubeconfig, such as one user, whose types have been checked.
 *
 * @param name of the cluster, user or context
 * @param folder for relative paths
 */
record Section(String name, JsonNode tree, Path folder) {
    static String text(JsonNode value) {
        return value.isString() ? value.stringValue() : "";
    }

    String text(String field) {
        return text(tree.path(field));
    }

    List<String> texts(String field) {
        return tree.path(field).valueStream().map(value -> text(value)).toList();
    }

    boolean flag(String field) {
        return tree.path(field).isBoolean() && tree.path(field).booleanValue();
    }

    Section child(String field) {
        return new Section(name, tree.path(field), folder);
    }

    @Nullable Path file(String field) {
        return text(field).isEmpty() ? null : folder.resolve(text(field));
    }

    /** The file that a field names, or the base64 in its twin with the suffix {@code -data}. */
    Source source(String field) throws IOException {
        String data = text(field + "-data").replaceAll("\\s", "");
        if (data.isEmpty()) {
            return new Source("", file(field));
        }
        refuseIf(file(field) != null, field + "-data and " + field + " are both specified for %s");
        try {
            return Source.of(SavedText.decodeLeniently(Base64.getDecoder().decode(data)));
        } catch (IllegalArgumentException e) {
            throw new IOException(field + "-data is not base64: " + e.getMessage(), e);
        }
    }

    /**
     * @param message in which {@code %s} stands for this section's name
     */
    void refuseIf(boolean wrong, String message) throws IOException {
        if (wrong) {
            throw new IOException("invalid configuration: " + message.replace("%s", name));
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
