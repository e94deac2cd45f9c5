package io.jarnetes.backup.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.backup.salvage.Marks;
import io.jarnetes.backup.usage.Usage;
import io.jarnetes.backup.values.KeyText;
import io.jarnetes.backup.values.ObjectChanges;
import io.jarnetes.backup.values.ObjectChanges.Change;
import io.jarnetes.backup.values.Ref;
import io.jarnetes.backup.values.ValueText;
import io.jarnetes.base.UnifiedDiff;
import io.jarnetes.base.output.Columns;
import io.jarnetes.etcd.access.reader.Pair;
import io.jarnetes.kubemodel.GoJson;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Prints the results of {@code jarnetes registry}: as text for people, with objects in YAML, or as
 * YAML or JSON for programs. Nothing that it prints has control characters.
 */
public final class RegistryOutput {

    public static final List<String> FORMATS = List.of("text", "yaml", "json");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final String SALVAGE = "salvage";
    private static final String INDENT = "    ";

    private final PrintStream out;
    private final String format;
    private final int width;
    private final boolean managedFields;

    /**
     * @param width of the terminal
     * @param managedFields whether to show them in objects
     */
    public RegistryOutput(PrintStream out, String format, int width, boolean managedFields) {
        this.out = out;
        this.format = format;
        this.width = width;
        this.managedFields = managedFields;
    }

    /**
     * An object at one revision.
     *
     * @param object null if it didn't exist then
     */
    public record Side(
            String key, long revision, @Nullable ObjectNode object, @Nullable Marks salvage) {}

    public void types(List<Listing.Count> types) {
        table(
                "types",
                List.of("type", "keys", "prefix"),
                types.stream()
                        .map(each ->
                                NODES.objectNode()
                                        .put("type", each.type().isEmpty() ? "-" : each.type())
                                        .put("keys", each.keys())
                                        .put("prefix", each.prefix()))
                        .toList());
    }

    public void keys(List<Listing.Listed> keys) {
        table(
                "keys",
                List.of("key", "revision", "version", "bytes", "encoding"),
                keys.stream()
                        .map(each ->
                                marked(
                                        NODES.objectNode()
                                                .put("key", each.key())
                                                .put("revision", each.revision())
                                                .put("version", each.version())
                                                .put("bytes", each.bytes())
                                                .put("encoding", text(each.encoding())),
                                        SALVAGE,
                                        each.salvage()))
                        .toList());
    }

    public void deleted(List<DeletedKey> keys) {
        table("keys", List.of("key", "revision"), keys.stream().map(RegistryOutput::tree).toList());
    }

    private static String text(Encoding encoding) {
        return encoding.encrypted() ? encoding.provider() : encoding.format();
    }

    public void history(List<KeyHistory.Write> writes) {
        table(
                "writes",
                List.of("revision", "event", "by", "changed"),
                writes.stream().map(RegistryOutput::tree).toList());
    }

    public void usage(Usage usage) {
        if (!format.equals("text")) {
            print(tree(usage));
            return;
        }
        String gap = "";
        for (List<List<String>> table : UsageText.tables(usage)) {
            if (table.size() > 1) {
                out.print(gap);
                columns(table);
                gap = "\n";
            }
        }
    }

    public void changes(Comparison.Result result) {
        if (!format.equals("text")) {
            ObjectNode all = tree(result);
            all.putArray("changes")
                    .addAll(result.changes().stream().map(RegistryOutput::tree).toList());
            print(all);
        } else if (result.changes().isEmpty()) {
            out.println("No changes from revision %d to %d.".formatted(result.from(), result.to()));
        } else {
            table(
                    "changes",
                    List.of("revision", "time", "event", "key", "detail"),
                    result.changes().stream().map(RegistryOutput::withDashes).toList());
        }
    }

    private static ObjectNode withDashes(Comparison.Change change) {
        ObjectNode row = tree(change).put("time", change.time().isEmpty() ? "-" : change.time());
        return change.revision() == 0 ? row.put("revision", "-") : row;
    }

    private static ObjectNode tree(Record result) {
        ObjectNode tree = JsonMapper.shared().valueToTree(result);
        return tree.path(SALVAGE).isNull() ? tree.without(SALVAGE) : tree;
    }

    private static ObjectNode marked(ObjectNode node, String field, @Nullable Marks marks) {
        return marks == null ? node : node.set(field, tree(marks));
    }

    /** Prints one of several documents. */
    public void manifest(ObjectNode object) {
        if (!format.equals("json")) {
            out.println("---");
        }
        print(object);
    }

    public void object(Pair pair, Content content, @Nullable Marks marks) {
        ObjectNode object = content.object();
        boolean text = format.equals("text");
        if (text) {
            out.println("# " + KeyText.of(pair.key()));
            out.println("# " + Printable.line(facts(pair, content, marks)));
            if (marks != null) {
                out.println("# " + marks.text());
            }
        }
        if (object != null) {
            print(marked(shown(object), SALVAGE, text ? null : marks));
            return;
        }
        String value = new String(content.plain(), StandardCharsets.UTF_8);
        if (text || marks == null) {
            out.println(Printable.text(value));
        } else {
            print(marked(NODES.objectNode().put("value", value), SALVAGE, marks));
        }
    }

    private static String facts(Pair written, Content content, @Nullable Marks marks) {
        Encoding encoding = StoredValues.encoding(Objects.requireNonNull(written.value()));
        boolean secret =
                content.object() != null && Ref.text(content.object(), "/kind").equals("Secret");
        String plain = secret ? ", not encrypted" : "";
        return "revision %s%s%s; %d bytes, %s%s"
                .formatted(
                        Marks.revision(written.revision(), marks),
                        Marks.lacksVersion(marks)
                                ? ""
                                : ", created at %d, version %d"
                                        .formatted(written.created(), written.version()),
                        written.lease() == 0 ? "" : ", lease " + Long.toHexString(written.lease()),
                        written.valueBytes(),
                        content.format(),
                        encoding.encrypted()
                                ? ", encrypted by %s with key \"%s\""
                                        .formatted(encoding.provider(), encoding.keyName())
                                : plain);
    }

    private ObjectNode shown(ObjectNode object) {
        return managedFields ? object : ObjectChanges.withoutManagedFields(object);
    }

    public void diff(Side from, Side to) {
        ObjectNode before = from.object() == null ? NODES.objectNode() : shown(from.object());
        ObjectNode after = to.object() == null ? NODES.objectNode() : shown(to.object());
        if (!format.equals("text")) {
            ObjectNode all = NODES.objectNode().put("key", from.key());
            all.put("from", from.revision()).put("to", to.revision());
            marked(all, "fromSalvage", from.salvage());
            marked(all, "toSalvage", to.salvage());
            ArrayNode changes = all.putArray("changes");
            for (Change change : ObjectChanges.between(before, after)) {
                ObjectNode each = changes.addObject().put("path", change.path());
                if (change.from() != null) {
                    each.set("from", change.from());
                }
                if (change.to() != null) {
                    each.set("to", change.to());
                }
            }
            print(all);
            return;
        }
        for (Side side : List.of(from, to)) {
            Marks marks = side.salvage();
            if (marks != null) {
                out.println("# at revision %d, %s".formatted(side.revision(), marks.text()));
            }
        }
        String diff = UnifiedDiff.of(lines(before), lines(after));
        if (diff.isEmpty()) {
            out.println(
                    "%s is the same at revisions %d and %d%s"
                            .formatted(
                                    from.key(),
                                    from.revision(),
                                    to.revision(),
                                    managedFields
                                            ? ""
                                            : ", except perhaps in metadata.managedFields, which"
                                                    + " --show-managed-fields compares, too"));
            return;
        }
        out.println("--- %s at revision %d".formatted(from.key(), from.revision()));
        out.println("+++ %s at revision %d".formatted(to.key(), to.revision()));
        out.print(Printable.text(diff));
    }

    private List<String> lines(ObjectNode object) {
        return object.isEmpty() ? List.of() : ValueText.yaml(object).lines().toList();
    }

    private void print(ObjectNode object) {
        if (!format.equals("json")) {
            String yaml = ValueText.yaml(object);
            if (Printable.text(yaml).equals(yaml)) {
                out.print(yaml);
                return;
            }
            // YAML's blocks and plain text have no escapes, and JSON is YAML too.
        }
        GoJson.lines(object, INDENT).forEach(line -> out.println(Printable.text(line)));
    }

    /** Prints rows as a table, or for programs as a list with that name. */
    private void table(String name, List<String> fields, List<ObjectNode> rows) {
        if (!format.equals("text")) {
            ObjectNode all = NODES.objectNode();
            all.putArray(name).addAll(rows);
            print(all);
            return;
        }
        List<String> shown = new ArrayList<>(fields);
        if (rows.stream().anyMatch(row -> row.has(SALVAGE))) {
            // These come first, because a narrow terminal cuts off the last columns.
            shown.addAll(0, List.of("source", "warning"));
            rows.forEach(RegistryOutput::addMarkCells);
        }
        List<List<String>> cells = new ArrayList<>();
        cells.add(shown.stream().map(field -> field.toUpperCase(Locale.ROOT)).toList());
        for (ObjectNode row : rows) {
            cells.add(shown.stream().map(field -> row.path(field).asString("")).toList());
        }
        columns(cells);
    }

    private static void addMarkCells(ObjectNode row) {
        row.put("source", "-").put("warning", "-");
        if (row.has(SALVAGE)) {
            Marks marks = JsonMapper.shared().treeToValue(row.get(SALVAGE), Marks.class);
            row.put("source", marks.source());
            if (row.path("revision").isNumber()) {
                row.put("revision", Marks.revision(row.path("revision").longValue(), marks));
            }
            if (!marks.versionKnown()) {
                row.put("version", "?");
            }
            if (!marks.warnings().isEmpty()) {
                row.put("warning", String.join(", ", marks.warnings()));
            }
        }
    }

    private void columns(List<List<String>> rows) {
        out.print(
                Columns.text(
                        rows.stream()
                                .map(row -> row.stream().map(Printable::line).toList())
                                .toList(),
                        width));
    }
}
