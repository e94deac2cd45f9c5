package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.schema.codec.DecodeException;
import io.jarnetes.apiserver.schema.codec.EmbeddedTypes;
import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.RawTree;
import io.jarnetes.text.JsonScanner;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Validates JSON inside a text, such as an annotation. The errors have Go's words. */
public final class EmbeddedJson {
    private EmbeddedJson() {}

    /** Why Go can't read the text as a map of any values; empty if it can. */
    public static List<String> complaintsAsMap(byte[] text) {
        // Unlike our parser, this refuses a byte-order mark, as Go does.
        Optional<String> malformed = JsonScanner.complaint(text);
        if (malformed.isPresent()) {
            return List.of(malformed.get());
        }
        try {
            JsonNode tree = RawTree.read(text, MediaType.JSON).tree();
            if (tree.isNull() || tree.isObject()) {
                GoNumbers.checkFinite(tree);
                return List.of();
            }
            String found =
                    tree.isBoolean() ? "bool" : tree.getNodeType().name().toLowerCase(Locale.ROOT);
            return List.of(
                    "json: cannot unmarshal "
                            + found
                            + " into Go value of type map[string]interface {}");
        } catch (DecodeException e) {
            return List.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Reads an annotation, and reports it if it can't be read. An empty one counts as missing.
     *
     * @param goType one of {@link EmbeddedTypes}
     */
    public static Field annotation(Field annotations, String key, String goType) {
        Field annotation = annotations.at(key);
        if (annotation.empty()) {
            return annotation;
        }
        JsonNode tree = MissingNode.getInstance();
        try {
            tree = EmbeddedTypes.read(annotation.text().getBytes(StandardCharsets.UTF_8), goType);
        } catch (DecodeException e) {
            annotations.invalid(key, String.valueOf(e.getMessage()));
        }
        return annotation.holding(tree);
    }
}
