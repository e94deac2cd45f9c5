package io.jarnetes.apiserver.server.endpoints;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.schema.codec.GoNumbers;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The body of a server-side apply, as the client sent it: nothing is filled in, because the client
 * will own every field that it has.
 *
 * @param strictError the strict decoder's error about duplicate fields, in upstream's words; null
 *     for none
 */
record ApplyConfig(ObjectNode object, @Nullable String strictError) {

    private static final String YAML = "error converting YAML to JSON: ";

    /**
     * Reads YAML, which includes JSON.
     *
     * @throws ApiException 400 if the body isn't an object
     */
    static ApplyConfig read(byte[] body) {
        Yaml.Document document;
        try {
            document = Yaml.read(body);
        } catch (YamlException e) {
            // Upstream first converts the body for the audit log, unless it begins like JSON.
            boolean json = new String(body, UTF_8).stripLeading().startsWith("{");
            throw ApiException.badRequest(
                    (json ? "error decoding patch: " + YAML : "error encoding patch: ")
                            + e.getMessage());
        }
        JsonNode tree = GoNumbers.rewritten(document.tree());
        String twice = document.strictError();
        if (tree instanceof ObjectNode object) {
            return new ApplyConfig(object, twice == null ? null : YAML + twice);
        }
        if (tree.isNull()) {
            return new ApplyConfig(Trees.object(), null);
        }
        throw ApiException.badRequest(
                "error decoding patch: error unmarshaling JSON: while decoding JSON: json: cannot"
                        + " unmarshal "
                        + (tree.isBoolean()
                                ? "bool"
                                : tree.getNodeType().name().toLowerCase(Locale.ROOT))
                        + " into Go value of type map[string]interface {}");
    }
}
