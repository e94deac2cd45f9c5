package io.jarnetes.cluster.manifests;

import io.jarnetes.apiserver.schema.Schema;
import io.jarnetes.apiserver.schema.codec.MediaType;
import io.jarnetes.apiserver.schema.codec.TreeCodec;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Changes a manifest, and keeps its comments and layout. Each change is made to both the text and
 * the tree. If they disagree in the end, as with a command in one line, the tree is written out.
 */
final class ManifestEdit {

    private final Manifest before;
    private final ObjectNode pod;
    private String text;

    ManifestEdit(Manifest before) {
        this.before = before;
        this.pod = before.pod().deepCopy();
        this.text = before.text();
    }

    /** Formats a path or flag as a YAML scalar, in quotes if necessary. */
    static String scalar(String value) {
        return value.matches("[\\w/-][\\w/.,:=+*-]*[\\w/*]") ? value : Json.tree(value).toString();
    }

    private static String pattern(String value) {
        return "(?:[\"']?%s[\"']?|%s)(?= *$| +#)"
                .formatted(Pattern.quote(value), Pattern.quote(scalar(value)));
    }

    void replace(String old, String value) {
        replaceAll(each -> each.equals(old) ? value : each);
    }

    /** Applies a change to every string. */
    void replaceAll(UnaryOperator<String> change) {
        var _ = changed(pod, change);
    }

    private JsonNode changed(JsonNode node, UnaryOperator<String> change) {
        if (node instanceof ObjectNode object) {
            object.properties().forEach(field -> field.setValue(changed(field.getValue(), change)));
        } else if (node instanceof ArrayNode array) {
            for (int i = 0; i < array.size(); i++) {
                array.set(i, changed(array.get(i), change));
            }
        } else if (node.isString() && !change.apply(node.asString()).equals(node.asString())) {
            String value = change.apply(node.asString());
            text =
                    text.replaceAll(
                            "(?m)(?<=[-:] )" + pattern(node.asString()),
                            Matcher.quoteReplacement(scalar(value)));
            return Json.tree(value);
        }
        return node;
    }

    void removeFlag(String word) {
        for (String field : List.of("command", "args")) {
            if (pod.at("/spec/containers/0/" + field) instanceof ArrayNode words) {
                words.removeIf(each -> each.asString().equals(word));
            }
        }
        text = text.replaceAll("(?m)^ *- " + pattern(word) + ".*\\R", "");
    }

    /** Puts a flag before all others. */
    void addFlag(String word) {
        if (pod.at("/spec/containers/0/command") instanceof ArrayNode command) {
            command.insert(1, word);
            text =
                    text.replaceFirst(
                            "(?m)^( *- )" + pattern(before.program()) + ".*(\\R)",
                            "$0$1" + Matcher.quoteReplacement(scalar(word)) + "$2");
        }
    }

    void setOriginal(String id) {
        text =
                text.replace(
                        Manifest.ORIGINAL + ": " + before.originalId(),
                        Manifest.ORIGINAL + ": " + id);
        Trees.child(Trees.child(pod, "metadata"), "annotations").put(Manifest.ORIGINAL, id);
    }

    Manifest result() {
        Manifest edited = Manifest.parse(before.file(), text);
        if (edited.pod().equals(pod)) {
            return edited;
        }
        byte[] yaml = TreeCodec.of(Schema.builtIn()).encodeCanonical(pod, MediaType.YAML);
        return Manifest.parse(before.file(), new String(yaml, StandardCharsets.UTF_8));
    }
}
