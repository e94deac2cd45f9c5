package io.jarnetes.base.yaml;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Reads YAML by the rules of sigs.k8s.io/yaml, which upstream uses for everything: YAML 1.1's
 * booleans and octal numbers, dates as text, no sexagesimals, keys as strings. {@code
 * testdata/yaml} holds a few hundred answers of the original.
 */
public final class Yaml {

    private Yaml() {}

    /**
     * The first document of a text.
     *
     * @param tree its content; a null node for an empty document. The fields of objects are sorted
     *     by name, whole numbers are longs where they fit, fractions exact decimals
     * @param strictError what only strict readers refuse, which is a key that occurs twice in a map
     *     (the last one counts); null for nothing
     */
    public record Document(JsonNode tree, @Nullable String strictError) {

        public List<String> strictErrors() {
            return strictError == null ? List.of() : List.of(strictError);
        }
    }

    /**
     * The value of an unquoted text without a tag.
     *
     * @return null, a Boolean, a Long, a {@link java.math.BigInteger} above that, a Double, or the
     *     text
     */
    public static @Nullable Object meaningOf(String text) {
        return Scalars.plain(text);
    }

    /**
     * The first document as Java's own values, for configuration files.
     *
     * @return null, or nested maps (of Strings to values), lists, Strings, Booleans, Longs,
     *     BigIntegers and BigDecimals
     * @throws YamlException with upstream's message if it can't be read
     */
    public static @Nullable Object values(String text) throws YamlException {
        return JsonTrees.values(read(text.getBytes(StandardCharsets.UTF_8)).tree());
    }

    /**
     * Reads the first document of a text; the rest is ignored.
     *
     * @param text in UTF-8, or in UTF-16 with a byte-order mark
     * @throws YamlException with upstream's message if it can't be read
     */
    public static Document read(byte[] text) throws YamlException {
        YamlNode document = DocumentParser.first(Characters.decode(text));
        if (document == null) {
            return new Document(JsonTrees.of(null), null);
        }
        NodeDecoder decoder = new NodeDecoder();
        Object value = decoder.decode(document);
        return new Document(JsonTrees.of(value), decoder.strictError());
    }

    /**
     * Reads all documents of a text. A key that is repeated with the same value is no strict error
     * here, because nothing is lost.
     *
     * @throws YamlException if it can't be read
     */
    public static List<Document> all(String text) throws YamlException {
        List<Document> documents = new ArrayList<>();
        for (YamlNode node : DocumentParser.all(text)) {
            NodeDecoder decoder = new NodeDecoder();
            JsonNode tree = JsonTrees.of(decoder.decode(node));
            documents.add(
                    new Document(tree, decoder.hasLostValue() ? decoder.strictError() : null));
        }
        return documents;
    }
}
