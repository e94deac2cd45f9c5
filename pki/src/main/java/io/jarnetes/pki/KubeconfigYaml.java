package io.jarnetes.pki;

import java.io.StringReader;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Edits a kubeconfig in any layout. A changed value is replaced within the text. Only adding or
 * removing a field lays the file out anew, without its comments, as kubectl does.
 *
 * <p>A {@code kind} is {@code cluster}, {@code user} or {@code context}.
 */
final class KubeconfigYaml {

    private final String text;
    private final MappingNode root;
    private final List<Change> changes = new ArrayList<>();
    private boolean restructured;

    private record Change(int from, int to, String text) {}

    /**
     * @throws PkiException if the text isn't a kubeconfig
     */
    KubeconfigYaml(Path file, String text) {
        this.text = text;
        if (!(parse(file, text) instanceof MappingNode mapping)
                || !value(child(mapping, "kind")).matches("|Config")
                || !value(child(mapping, "apiVersion")).matches("|v1")) {
            throw new PkiException(file + (text.isBlank() ? " is empty" : " isn't a kubeconfig"));
        }
        this.root = mapping;
    }

    private static @Nullable Node parse(Path file, String text) {
        try {
            // Go accepts tabs in more places than SnakeYAML, as in indented JSON.
            StringReader spaced = new StringReader(text.replace('\t', ' '));
            Iterator<Node> documents = new Yaml().composeAll(spaced).iterator();
            return documents.hasNext() ? documents.next() : null;
        } catch (YAMLException | NumberFormatException e) {
            // Drop the parser's message, because it could quote a private key.
            throw new PkiException(file + " isn't valid YAML");
        }
    }

    KubeconfigEntries entries() {
        return new KubeconfigEntries(
                entries("cluster"),
                entries("user"),
                entries("context"),
                value(child(root, "current-context")));
    }

    private Map<String, Map<String, String>> entries(String kind) {
        Map<String, Map<String, String>> entries = new LinkedHashMap<>();
        for (Node item : items(kind)) {
            Map<String, String> fields = new LinkedHashMap<>();
            if (child(item, kind) instanceof MappingNode body) {
                body.getValue()
                        .forEach(field ->
                                fields.put(value(field.getKeyNode()), value(field.getValueNode())));
            }
            entries.putIfAbsent(value(child(item, "name")), fields);
        }
        return entries;
    }

    private List<Node> items(String kind) {
        return child(root, kind + "s") instanceof SequenceNode list ? list.getValue() : List.of();
    }

    /** Creates the entry if it is missing. */
    void set(String kind, String name, String field, String value) {
        set(body(kind, name), field, value);
    }

    void remove(String kind, String name, String field) {
        restructured |=
                body(kind, name)
                        .getValue()
                        .removeIf(each -> value(each.getKeyNode()).equals(field));
    }

    void useContext(String name) {
        set(root, "current-context", name);
    }

    private void set(MappingNode mapping, String field, String value) {
        Node old = child(mapping, field);
        if (value(old).equals(value)) {
            return;
        }
        if (old instanceof ScalarNode scalar
                && old.getAnchor() == null
                && value(old).matches("\\S+")) {
            int from = text.offsetByCodePoints(0, old.getStartMark().getIndex());
            int end = text.offsetByCodePoints(0, old.getEndMark().getIndex());
            boolean plain = scalar.isPlain() && mapping.getFlowStyle() != FlowStyle.FLOW;
            // A block scalar ends after its line break.
            int to = from + text.substring(from, end).stripTrailing().length();
            changes.add(new Change(from, to, plain ? value : "\"" + value + "\""));
        } else {
            restructured = true;
        }
        put(mapping, field, scalar(value));
    }

    private MappingNode body(String kind, String name) {
        MappingNode item = item(kind, name);
        if (child(item, kind) instanceof MappingNode body) {
            return body;
        }
        MappingNode body = newMapping();
        put(item, kind, body);
        return body;
    }

    private MappingNode item(String kind, String name) {
        List<Node> items = new ArrayList<>(items(kind));
        for (Node item : items) {
            if (item instanceof MappingNode found && value(child(item, "name")).equals(name)) {
                return found;
            }
        }
        MappingNode item = newMapping();
        put(item, "name", scalar(name));
        items.add(item);
        put(root, kind + "s", new SequenceNode(Tag.SEQ, items, FlowStyle.BLOCK));
        return item;
    }

    private static MappingNode newMapping() {
        return new MappingNode(Tag.MAP, new ArrayList<>(), FlowStyle.BLOCK);
    }

    private void put(MappingNode mapping, String field, Node value) {
        NodeTuple fresh = new NodeTuple(scalar(field), value);
        if (child(mapping, field) == null) {
            mapping.getValue().add(fresh);
        } else {
            mapping.getValue()
                    .replaceAll(each -> value(each.getKeyNode()).equals(field) ? fresh : each);
        }
    }

    /** Quotes the value if the file is JSON, so that the file stays valid JSON. */
    private Node scalar(String value) {
        boolean json = root.getFlowStyle() == FlowStyle.FLOW;
        return new ScalarNode(
                Tag.STR, value, null, null, json ? ScalarStyle.DOUBLE_QUOTED : ScalarStyle.PLAIN);
    }

    private static @Nullable Node child(Node parent, String field) {
        if (parent instanceof MappingNode mapping) {
            for (NodeTuple each : mapping.getValue()) {
                if (value(each.getKeyNode()).equals(field)) {
                    return each.getValueNode();
                }
            }
        }
        return null;
    }

    private static String value(@Nullable Node node) {
        return node instanceof ScalarNode scalar && !scalar.getTag().equals(Tag.NULL)
                ? scalar.getValue()
                : "";
    }

    boolean isRestructured() {
        return restructured;
    }

    String text() {
        if (restructured) {
            DumperOptions options = new DumperOptions();
            options.setSplitLines(false);
            StringWriter out = new StringWriter();
            new Yaml(options).serialize(root, out);
            return out.toString();
        }
        StringBuilder edited = new StringBuilder(text);
        changes.stream()
                .sorted(Comparator.comparingInt(Change::from).reversed())
                .forEach(change -> edited.replace(change.from(), change.to(), change.text()));
        return edited.toString();
    }
}
