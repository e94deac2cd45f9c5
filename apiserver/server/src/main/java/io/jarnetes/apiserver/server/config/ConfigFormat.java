package io.jarnetes.apiserver.server.config;

import io.jarnetes.base.FieldTypes;
import io.jarnetes.base.yaml.Yaml;
import io.jarnetes.base.yaml.YamlException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * The format of one kind of configuration file. Unknown fields and values of a wrong type are
 * refused, as by upstream's strict decoder: a misspelt field must not go unnoticed in a file that
 * decides who gets access.
 */
public final class ConfigFormat {

    private final String kind;
    private final List<String> versions;
    private final FieldTypes types;

    /**
     * @param versions the accepted values of {@code apiVersion}
     * @param fields as {@link FieldTypes} takes them
     */
    public ConfigFormat(String kind, List<String> versions, String fields) {
        this.kind = kind;
        this.versions = List.copyOf(versions);
        this.types = new FieldTypes(fields);
    }

    /** The format of a file that needs no {@code kind} and {@code apiVersion}. */
    public static ConfigFormat withoutKind(String fields) {
        return new ConfigFormat("", List.of(), fields);
    }

    /**
     * Reads a file in YAML or JSON.
     *
     * @throws IllegalArgumentException saying what is wrong
     */
    public ObjectNode read(byte[] text) {
        Yaml.Document document;
        try {
            document = Yaml.read(text);
        } catch (YamlException e) {
            throw new IllegalArgumentException("couldn't get version/kind: " + e.getMessage(), e);
        }
        if (!(document.tree() instanceof ObjectNode tree)) {
            throw new IllegalArgumentException(
                    "the file must contain an object" + (kind.isEmpty() ? "" : " of kind " + kind));
        }
        if (!kind.isEmpty()) {
            requireKind(tree);
        }
        List<String> errors = new ArrayList<>(document.strictErrors());
        FieldTypes.Findings found = types.check(tree);
        errors.addAll(found.mistyped());
        errors.addAll(found.unknown());
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(
                    "strict decoding error: " + String.join(", ", errors));
        }
        return tree;
    }

    private void requireKind(ObjectNode tree) {
        String version = Trees.text(tree, "apiVersion");
        if (Trees.text(tree, "kind").isEmpty()) {
            throw new IllegalArgumentException("Object 'Kind' is missing in the file");
        }
        if (!Trees.text(tree, "kind").equals(kind) || !versions.contains(version)) {
            throw new IllegalArgumentException(
                    "no kind "
                            + GoQuote.of(Trees.text(tree, "kind"))
                            + " is registered for version "
                            + GoQuote.of(version)
                            + " here; expected "
                            + kind
                            + " of "
                            + versions.getFirst());
        }
    }
}
