package io.jarnetes.inspect.registry;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Content;
import io.jarnetes.apiserver.server.storage.codec.StoredValues.Encoding;
import io.jarnetes.base.UnifiedDiff;
import io.jarnetes.base.output.Columns;
import io.jarnetes.etcd.ctl.reader.Pair;
import io.jarnetes.inspect.usage.Usage;
import io.jarnetes.inspect.values.KeyText;
import io.jarnetes.inspect.values.ObjectChanges;
import io.jarnetes.inspect.values.ObjectChanges.Change;
import io.jarnetes.inspect.values.ValueText;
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
    public record Side(String key, long revision, @Nullable ObjectNode object) {}

    public void types(List<Registry.Count> types) {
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

    public void keys(List<Registry.Listed> keys) {
        table(
                "keys",
                List.of("key", "revision", "version", "bytes", "encoding"),
                keys.stream()
                        .map(each ->
                                NODES.objectNode()
                                        .put("key", each.key())
                                        .put("revision", each.revision())
                                        .put("version", each.version())
                                        .put("bytes", each.bytes())
                                        .put("encoding", text(each.encoding())))
                        .toList());
    }

    private static String text(Encoding encoding) {
        return encoding.encrypted() ? encoding.provider() : encoding.format();
    }

    public void history(List<Registry.Write> writes) {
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
            print(tree(result));
        } else if (result.changes().isEmpty()) {
            out.println("No changes from revision %d to %d.".formatted(result.from(), result.to()));
        } else {
            List<List<String>> rows = new ArrayList<>();
            rows.add(List.of("REVISION", "TIME", "EVENT", "KEY", "DETAIL"));
            for (Comparison.Change change : result.changes()) {
                rows.add(
                        List.of(
                                change.revision() == 0 ? "-" : String.valueOf(change.revision()),
                                change.time().isEmpty() ? "-" : change.time(),
                                change.event(),
                                change.key(),
                                change.detail()));
            }
            columns(rows);
        }
    }

    private static ObjectNode tree(Record result) {
        return JsonMapper.shared().valueToTree(result);
    }

    /** Prints one of several documents. */
    public void manifest(ObjectNode object) {
        if (!format.equals("json")) {
            out.println("---");
        }
        print(object);
    }

    public void object(Pair pair, Content content) {
        ObjectNode object = content.object();
        if (format.equals("text")) {
            out.println("# " + KeyText.of(pair.key()));
            out.println("# " + Printable.line(facts(pair, content)));
        }
        if (object == null) {
            out.println(Printable.text(new String(content.plain(), StandardCharsets.UTF_8)));
        } else {
            print(shown(object));
        }
    }

    private static String facts(Pair written, Content content) {
        Encoding encoding = StoredValues.encoding(Objects.requireNonNull(written.value()));
        return "revision %d, created at %d, version %d%s; %d bytes, %s%s"
                .formatted(
                        written.revision(),
                        written.created(),
                        written.version(),
                        written.lease() == 0 ? "" : ", lease " + Long.toHexString(written.lease()),
                        written.valueBytes(),
                        content.format(),
                        encoding.encrypted()
                                ? ", encrypted by %s with key \"%s\""
                                        .formatted(encoding.provider(), encoding.keyName())
                                : "");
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
        List<List<String>> cells = new ArrayList<>();
        cells.add(fields.stream().map(field -> field.toUpperCase(Locale.ROOT)).toList());
        for (ObjectNode row : rows) {
            cells.add(fields.stream().map(field -> row.path(field).asString("")).toList());
        }
        columns(cells);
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
