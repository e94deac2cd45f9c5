package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * JSON inside a text, such as an annotation.
 *
 * @param tree a missing node if the text can't be read
 * @param complaints why it can't be read, in Go's words; otherwise empty
 */
public record EmbeddedJson(JsonNode tree, List<String> complaints) {

    /**
     * @param goType the type into which upstream reads the text: a slice, a map or a struct
     */
    public static EmbeddedJson read(byte[] text, String goType) {
        try {
            JsonNode tree = RawTree.read(text, MediaType.JSON).tree();
            if (tree.isNull() || (goType.startsWith("[]") ? tree.isArray() : tree.isObject())) {
                return new EmbeddedJson(tree, List.of());
            }
            String found =
                    tree.isBoolean() ? "bool" : tree.getNodeType().name().toLowerCase(Locale.ROOT);
            return unreadable(
                    "json: cannot unmarshal " + found + " into Go value of type " + goType);
        } catch (DecodeException e) {
            return unreadable(String.valueOf(e.getMessage()).replaceFirst("^.*error: ", ""));
        }
    }

    /** Reads an annotation, and reports it if it can't be read. An empty one counts as missing. */
    public static Field annotation(Field annotations, String key, String goType) {
        Field annotation = annotations.at(key);
        if (annotation.empty()) {
            return annotation;
        }
        EmbeddedJson json = read(annotation.text().getBytes(StandardCharsets.UTF_8), goType);
        annotations.errors().invalid(annotations.path(), key, json.complaints);
        return new Field(json.tree, annotation.path(), annotation.errors());
    }

    private static EmbeddedJson unreadable(String why) {
        return new EmbeddedJson(JsonNodeFactory.instance.missingNode(), List.of(why));
    }
}
