package io.jarnetes.apiserver.server.registry.selectors;

import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.syntax.SelectorException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The fields by which a kind can be selected, and their values. Immutable. */
public final class FieldLabels {

    /** For kinds that have only {@code metadata.name} and {@code metadata.namespace}. */
    public static final FieldLabels METADATA = new FieldLabels(Map.of(), Map.of());

    /**
     * @param path where the object has the value, or the first of its parts
     */
    public record Selectable(String path, Function<StoredObject, String> read) {}

    private final Map<String, Selectable> fields;
    private final Map<String, String> aliases;

    private FieldLabels(Map<String, Selectable> fields, Map<String, String> aliases) {
        this.fields = Map.copyOf(fields);
        this.aliases = Map.copyOf(aliases);
    }

    /** Fields that are named by their dotted paths, and whose value is empty if they are absent. */
    public static FieldLabels of(List<String> paths) {
        Map<String, Selectable> fields = new HashMap<>();
        paths.forEach(path -> fields.put(path, new Selectable(path, each -> read(each, path))));
        return new FieldLabels(fields, Map.of());
    }

    public static FieldLabels of(String... paths) {
        return of(List.of(paths));
    }

    /** Adds a boolean field, which is {@code false} if it is absent. */
    public FieldLabels flag(String path) {
        return computed(path, path, each -> Boolean.toString(each.at(path).asBoolean(false)));
    }

    /** Adds a number, which is 0 if it is absent. */
    public FieldLabels count(String name, String path) {
        return computed(name, path, each -> Long.toString(each.at(path).asLong(0)));
    }

    public FieldLabels computed(String name, String path, Function<StoredObject, String> read) {
        Map<String, Selectable> more = new HashMap<>(fields);
        more.put(name, new Selectable(path, read));
        return new FieldLabels(more, aliases);
    }

    /** Adds another name for a field. */
    public FieldLabels alias(String alias, String name) {
        Map<String, String> more = new HashMap<>(aliases);
        more.put(alias, name);
        return new FieldLabels(fields, more);
    }

    public Map<String, Selectable> fields() {
        return fields;
    }

    public Map<String, String> aliases() {
        return aliases;
    }

    /**
     * The selector without aliases.
     *
     * @throws SelectorException for a field by which the kind can't be selected
     */
    public FieldSelector check(FieldSelector selector) throws SelectorException {
        FieldSelector ours = selector.renamed(name -> aliases.getOrDefault(name, name));
        for (FieldSelector.Term term : ours.terms()) {
            String field = term.field();
            if (field.equals("metadata.name") || field.equals("metadata.namespace")) {
                continue;
            }
            if (this == METADATA) {
                throw new SelectorException(
                        "\""
                                + field
                                + "\" is not a known field selector: only \"metadata.name\","
                                + " \"metadata.namespace\"");
            }
            if (!fields.containsKey(field)) {
                throw new SelectorException("field label not supported: " + field);
            }
        }
        return ours;
    }

    /** The value of a field that {@link #check} has accepted. */
    public String value(StoredObject object, String field) {
        Selectable known = fields.get(field);
        return known == null ? text(object, field) : object.field(field, known.read());
    }

    /** The text at a dotted path, which the object remembers; empty if there is none. */
    public static String text(StoredObject object, String path) {
        return object.field(path, each -> read(each, path));
    }

    private static String read(StoredObject object, String path) {
        return object.at(path).asString("");
    }
}
