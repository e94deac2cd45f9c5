package io.jarnetes.challenges.format;

import io.jarnetes.base.yaml.YamlValue;
import io.jarnetes.cluster.text.UserException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * A value in one of a challenge's YAML files. Its getters fill in placeholders, and throw a {@link
 * #mistake} if the value isn't what they ask for.
 */
public final class Entry {

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    static final Pattern PLACEHOLDER = Pattern.compile("\\$\\$\\{|\\$\\{([^}\\n]*)(}?)");

    /** For manifests and given files, whose scripts have variables of their own. */
    static final Pattern RANDOM_PLACEHOLDER =
            Pattern.compile("\\$\\$\\{(?=random:)|\\$\\{(random:[^}\\n]*)(}?)");

    private static final Pattern RANDOM = Pattern.compile("random:[\\w.-]+");

    private final Folder folder;
    private final String file;
    private final String key;
    private final YamlValue value;
    private final Pattern placeholders;

    Entry(Folder folder, String file, String key, YamlValue value, Pattern placeholders) {
        this.folder = folder;
        this.file = file;
        this.key = key;
        this.value = value;
        this.placeholders = placeholders;
    }

    /** The key of this value; for other values, what messages call them. */
    public String key() {
        return key;
    }

    /** {@code FILE:LINE}. */
    public String where() {
        return folder.where(file, value.line());
    }

    public UserException mistake(String problem) {
        return folder.mistake(file, value.line(), problem);
    }

    public boolean isMap() {
        return value instanceof YamlValue.Mapping;
    }

    public boolean isList() {
        return value instanceof YamlValue.Sequence;
    }

    private boolean isNull() {
        return value instanceof YamlValue.Scalar scalar && scalar.value().isNull();
    }

    /** The fields in the order of the file. A key without a value counts as an empty map. */
    public Map<String, Entry> map() {
        Map<String, Entry> fields = new LinkedHashMap<>();
        if (value instanceof YamlValue.Mapping mapping) {
            mapping.fields().forEach((name, field) -> fields.put(name, child(name, field)));
        } else if (!isNull()) {
            throw mustBe("a map of keys and values");
        }
        return fields;
    }

    /** A key without a value counts as an empty list. */
    public List<Entry> list() {
        if (value instanceof YamlValue.Sequence sequence) {
            return sequence.items().stream().map(item -> child("an item of " + key, item)).toList();
        }
        if (!isNull()) {
            throw mustBe("a list");
        }
        return List.of();
    }

    /** Refuses all other keys, and returns this map. */
    public Entry keys(String... valid) {
        List<String> known = List.of(valid);
        for (Entry field : map().values()) {
            if (!known.contains(field.key)) {
                throw field.mistake(
                        "unknown key \"%s\": %s takes %s"
                                .formatted(
                                        field.key,
                                        key,
                                        known.isEmpty() ? "no keys" : sorted(known)));
            }
        }
        return this;
    }

    /** The only field of a map that must have exactly one of these keys. */
    public Entry choice(Collection<String> valid) {
        if (!isMap() || map().isEmpty()) {
            throw mustBe("a map with one of the keys " + sorted(valid));
        }
        List<Entry> fields = List.copyOf(keys(valid.toArray(String[]::new)).map().values());
        if (fields.size() > 1) {
            throw fields.get(1)
                    .mistake(
                            "%s and %s must be separate items of a list"
                                    .formatted(fields.get(0).key, fields.get(1).key));
        }
        return fields.getFirst();
    }

    public boolean has(String name) {
        return map().containsKey(name);
    }

    public Optional<Entry> find(String name) {
        return Optional.ofNullable(map().get(name));
    }

    public Entry get(String name) {
        return find(name).orElseThrow(() -> mistake(key + " needs the key \"" + name + "\""));
    }

    /** A field that counts as an empty map or list if it is absent. */
    public Entry orEmpty(String name) {
        return find(name)
                .orElseGet(() ->
                        child(name, new YamlValue.Scalar(value.line(), "", NODES.nullNode())));
    }

    /** Any scalar, as it is written. */
    public String text() {
        return text(Map.of());
    }

    /** The text of an optional field. */
    public String text(String name, String fallback) {
        return find(name).map(field -> field.text()).orElse(fallback);
    }

    /**
     * @param more the values of further placeholders, by the text between their braces
     */
    public String text(Map<String, String> more) {
        if (!(value instanceof YamlValue.Scalar scalar) || isNull()) {
            throw mustBe("text");
        }
        return filled(scalar.text(), more);
    }

    /** The text of the file that this entry names, with its placeholders filled in. */
    public String fileText() {
        String name = folder.file(this);
        String text = folder.text(name);
        YamlValue whole = new YamlValue.Scalar(1, text, NODES.stringNode(text));
        return new Entry(folder, name, key, whole, RANDOM_PLACEHOLDER).text();
    }

    public String oneOf(Collection<String> valid) {
        if (!valid.contains(text())) {
            throw mustBe("one of " + sorted(valid));
        }
        return text();
    }

    /**
     * @param description completes "KEY must be"
     */
    public String matching(String regex, String description) {
        if (!text().matches(regex)) {
            throw mustBe(description);
        }
        return text();
    }

    public int integer(int min, int max) {
        return (int) number(min, max);
    }

    public long number(long min, long max) {
        JsonNode number = json();
        if (!number.isLong() || number.longValue() < min || number.longValue() > max) {
            throw mustBe(
                    "a whole number from " + min + (max == Long.MAX_VALUE ? " up" : " to " + max));
        }
        return number.longValue();
    }

    public boolean bool() {
        if (!json().isBoolean()) {
            throw mustBe("true or false");
        }
        return json().booleanValue();
    }

    /** A new tree, which the caller may change. Whole numbers are longs. */
    public JsonNode json() {
        return switch (value) {
            case YamlValue.Mapping _ -> object();
            case YamlValue.Sequence _ ->
                    NODES.arrayNode().addAll(list().stream().map(Entry::json).toList());
            case YamlValue.Scalar scalar ->
                    scalar.value().isString()
                            ? NODES.stringNode(filled(scalar.value().stringValue(), Map.of()))
                            : scalar.value();
        };
    }

    /** The {@link #json} of a map. */
    public ObjectNode object() {
        ObjectNode object = NODES.objectNode();
        map().forEach((name, field) -> object.set(field.filled(name, Map.of()), field.json()));
        return object;
    }

    /** The {@link #object} of a manifest, without what ties an export to its old cluster. */
    public ObjectNode manifest() {
        ObjectNode object = object();
        if (object.get("metadata") instanceof ObjectNode metadata) {
            metadata.remove(
                    List.of(
                            "uid",
                            "resourceVersion",
                            "creationTimestamp",
                            "generation",
                            "managedFields"));
        }
        return object;
    }

    private String filled(String text, Map<String, String> more) {
        return placeholders
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(meaning(found, more)));
    }

    private String meaning(MatchResult placeholder, Map<String, String> more) {
        String name = placeholder.group(1);
        if (name == null) {
            return "${";
        }
        String meaning = RANDOM.matcher(name).matches() ? folder.word(name) : more.get(name);
        if (meaning == null || placeholder.group(2).isEmpty()) {
            List<String> valid = new ArrayList<>(List.of("${random:NAME}"));
            more.keySet().forEach(other -> valid.add("${" + other + "}"));
            throw folder.mistake(
                    file,
                    folder.lineWith(placeholder.group(), file, value.line()),
                    "unknown placeholder %s: use %s, or write $${ for a literal ${"
                            .formatted(placeholder.group(), sorted(valid)));
        }
        return meaning;
    }

    private Entry child(String name, YamlValue content) {
        return new Entry(folder, file, name, content, placeholders);
    }

    private UserException mustBe(String expected) {
        String found =
                switch (value) {
                    case YamlValue.Mapping mapping ->
                            mapping.fields().isEmpty() ? "empty" : "a map";
                    case YamlValue.Sequence _ -> "a list";
                    case YamlValue.Scalar scalar when scalar.value().isString() ->
                            "the text \"" + scalar.text() + "\"";
                    case YamlValue.Scalar scalar -> isNull() ? "empty" : scalar.text();
                };
        return mistake(key + " must be " + expected + ", but is " + found);
    }

    private static String sorted(Collection<String> words) {
        return String.join(", ", new TreeSet<>(words));
    }
}
