package io.jarnetes.apiserver.schema.codec;

import io.jarnetes.apiserver.schema.codec.DecodeException.Part;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * A document of no known type, such as a patch.
 *
 * @param tree its numbers are longs where Go reads them as int64
 * @param duplicates the paths of JSON's duplicate fields
 * @param yamlErrors YAML's duplicate keys in upstream's words, which name lines instead of paths
 * @param infinite whether it has a number beyond float64
 */
public record RawTree(
        JsonNode tree, List<String> duplicates, List<String> yamlErrors, boolean infinite) {

    public RawTree {
        duplicates = List.copyOf(duplicates);
        yamlErrors = List.copyOf(yamlErrors);
    }

    /** Duplicate fields in upstream's words: {@code duplicate field "spec.replicas"}. */
    public List<String> strictErrors() {
        return StrictErrors.inOrder(this, List.of());
    }

    /**
     * Reads JSON or YAML.
     *
     * @throws DecodeException with Go's text if it is malformed, or for {@link MediaType#PROTOBUF}
     */
    public static RawTree read(byte[] body, MediaType type) throws DecodeException {
        return switch (type) {
            case JSON -> {
                RawJson reader = new RawJson();
                JsonNode tree = reader.read(body);
                yield new RawTree(tree, reader.duplicates(), List.of(), reader.infinite());
            }
            case YAML -> {
                try {
                    Yaml.Document document = Yaml.read(body);
                    yield new RawTree(document.tree(), List.of(), document.strictErrors(), false);
                } catch (YamlException e) {
                    throw new DecodeException(
                            Part.YAML, "error converting YAML to JSON: " + e.getMessage());
                }
            }
            case PROTOBUF ->
                    throw new DecodeException("only JSON and YAML are accepted here, not protobuf");
        };
    }
}
