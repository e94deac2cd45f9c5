package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.StringNode;

/**
 * A field of an object: its value, its path, and the list for its errors and warnings.
 *
 * <p>The methods navigate ({@link #at}), read ({@link #text}), report without a condition ({@link
 * #invalid(String)}), or check and report what is wrong ({@link #follows}). Most fields have no
 * errors, so a path is built only when it is needed.
 */
public final class Field {

    public static final String NEGATIVE = "must be greater than or equal to 0";
    public static final String IMMUTABLE = "field is immutable";
    public static final String MODIFIED = "field cannot be modified once set";
    public static final String BY_POLICY = "disallowed by cluster policy";

    private final JsonNode value;
    private final Supplier<String> buildPath;
    private final FieldErrors errors;
    private @Nullable String path;

    public Field(JsonNode value, String path, FieldErrors errors) {
        this(value, () -> path, errors);
    }

    private Field(JsonNode value, Supplier<String> buildPath, FieldErrors errors) {
        this.value = value;
        this.buildPath = buildPath;
        this.errors = errors;
    }

    /** A whole object. */
    public static Field of(JsonNode object, FieldErrors errors) {
        return new Field(object, "", errors);
    }

    /** The warnings that {@code rules} find in a whole object. */
    public static List<String> warnings(JsonNode object, Consumer<Field> rules) {
        FieldErrors found = new FieldErrors();
        rules.accept(of(object, found));
        return found.warnings();
    }

    /** A missing node if the field isn't set. */
    public JsonNode value() {
        return value;
    }

    /** Such as {@code spec.rules[0].verbs}; empty for the whole object. */
    public String path() {
        if (path == null) {
            path = buildPath.get();
        }
        return path;
    }

    public FieldErrors errors() {
        return errors;
    }

    /** A field inside this one. */
    public Field at(String name) {
        return new Field(
                value.path(name), () -> path().isEmpty() ? name : path() + "." + name, errors);
    }

    /** The value of a map with this key. */
    public Field key(String key) {
        return new Field(value.path(key), () -> path() + "[" + key + "]", errors);
    }

    /** The item of a list with this index. */
    public Field item(int index) {
        return new Field(value.path(index), () -> path() + "[" + index + "]", errors);
    }

    /** The same value, whose errors name another path. */
    public Field called(String otherPath) {
        return new Field(value, otherPath, errors);
    }

    /** Another value, whose errors name this path. */
    public Field holding(JsonNode otherValue) {
        return new Field(otherValue, buildPath, errors);
    }

    /** A part of a text, or the key of a map, whose errors name this path. */
    public Field holding(String text) {
        return holding(StringNode.valueOf(text));
    }

    /** The items of a list, each with its path, in a list that the caller may change. */
    public List<Field> items() {
        List<Field> items = new ArrayList<>();
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            items.add(item(i));
        }
        return items;
    }

    /** The values of a map in the order of its keys, each with its path. */
    public TreeMap<String, Field> entries() {
        TreeMap<String, Field> entries = new TreeMap<>();
        for (String key : value.propertyNames()) {
            entries.put(key, key(key));
        }
        return entries;
    }

    /** Applies rules to this field if it is {@link #set}. */
    public void whenSet(Consumer<Field> rules) {
        if (set()) {
            rules.accept(this);
        }
    }

    /** Whether the field is set, in the sense of a pointer in Go. */
    public boolean set() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Which of the fields with these names are set inside this one. */
    public List<String> setAmong(List<String> names) {
        List<String> found = new ArrayList<>();
        for (String name : names) {
            if (value.hasNonNull(name)) {
                found.add(name);
            }
        }
        return found;
    }

    /** Whether a text, list or map is missing or empty. */
    public boolean empty() {
        return value.isString() ? value.asString().isEmpty() : value.isEmpty();
    }

    public String text() {
        return value.asString("");
    }

    /** The texts of a list. */
    public List<String> texts() {
        return Trees.texts(value);
    }

    /** The number of items in a list or map. */
    public int size() {
        return value.size();
    }

    public long number() {
        return value.asLong(0);
    }

    public boolean flag() {
        return value.asBoolean(false);
    }

    /** Whether a flag is given as false; a missing one isn't. */
    public boolean turnedOff() {
        return !value.asBoolean(true);
    }

    /** The quantity in this field; null if there is none, or an invalid one. */
    public @Nullable Quantity quantity() {
        try {
            return set() ? Quantity.parse(value.asString("")) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /** Warns the client with a text that starts with this path. */
    public void warn(String detail) {
        errors.warn(path() + ": " + detail);
    }

    public void required(String detail) {
        errors.required(path(), detail);
    }

    public void forbidden(String detail) {
        errors.forbidden(path(), detail);
    }

    /** Reports the value; a missing one is shown as null. */
    public void invalid(String detail) {
        invalid(set() ? value : null, detail);
    }

    /** Reports a text; a missing one is shown as empty. */
    public void invalidText(String detail) {
        invalid(text(), detail);
    }

    /** Reports a number; a missing one is shown as 0. */
    public void invalidNumber(String detail) {
        invalid(number(), detail);
    }

    /** Reports this field, but shows another text, number, boolean or tree as its value. */
    public void invalid(@Nullable Object shown, String detail) {
        errors.invalid(path(), shown, detail);
    }

    /** Reports this field without showing any value. */
    public void invalidWithoutValue(String detail) {
        errors.add(new FieldError(FieldError.Type.INVALID, path(), null, detail));
    }

    /** Reports one error for each of the details, which may be none. */
    public void invalid(@Nullable Object shown, List<String> details) {
        for (String detail : details) {
            invalid(shown, detail);
        }
    }

    /** Reports a struct or a list of them, in the form of the internal type with this name. */
    public void invalidAs(String type, String detail) {
        invalid(InternalForm.shown(type, value), detail);
    }

    public void duplicate() {
        duplicate(value);
    }

    public void duplicate(@Nullable Object shown) {
        errors.duplicate(path(), shown);
    }

    public void duplicate(@Nullable Object shown, String detail) {
        errors.add(FieldError.duplicate(path(), shown).with(detail));
    }

    public void notSupported(@Nullable Object shown, List<String> values) {
        errors.notSupported(path(), shown, values);
    }

    /** Reports a name that refers to nothing. */
    public void notFound() {
        errors.notFound(path(), text());
    }

    public void tooLong(int maxBytes) {
        errors.add(FieldError.tooLong(path(), maxBytes));
    }

    public void tooMany(int count, int max) {
        errors.add(FieldError.tooMany(path(), count, max));
    }

    public void forbiddenIfSet(String detail) {
        if (set()) {
            forbidden(detail);
        }
    }

    /** Forbids a text, list or map that isn't {@link #empty}. */
    public void forbiddenUnlessEmpty(String detail) {
        if (!empty()) {
            forbidden(detail);
        }
    }

    /** Reports a value that isn't one of these; a missing one is fine. */
    public void optionalOneOf(List<String> values) {
        if (set() && !values.contains(text())) {
            notSupported(text(), values);
        }
    }

    /** Requires one of the values. An empty string counts as missing. */
    public void nonEmptyOneOf(List<String> values) {
        if (empty()) {
            required("");
        } else {
            optionalOneOf(values);
        }
    }

    /** Requires one of the values. An empty string counts as set, as in a pointer field of Go. */
    public void requiredOneOf(List<String> values) {
        if (set()) {
            optionalOneOf(values);
        } else {
            required("");
        }
    }

    /** Reports a missing value like any other that isn't one of these, as unsupported. */
    public void alwaysOneOf(List<String> values) {
        if (!values.contains(text())) {
            notSupported(text(), values);
        }
    }

    public void needed() {
        if (empty()) {
            required("");
        }
    }

    public void needed(Function<String, List<String>> rule) {
        if (empty()) {
            required("");
        } else {
            follows(rule);
        }
    }

    /** Reports each error that a rule finds in this text. */
    public void follows(Function<String, List<String>> rule) {
        invalid(text(), rule.apply(text()));
    }

    /** Like {@link #follows}, for a text that may be missing or empty. */
    public void unlessEmpty(Function<String, List<String>> rule) {
        if (!empty()) {
            follows(rule);
        }
    }

    /** Like {@link #follows}, for a text that may be missing, but not empty. */
    public void ifSet(Function<String, List<String>> rule) {
        if (set()) {
            follows(rule);
        }
    }

    /** Reports a text that is among those seen before, and adds it to them. */
    public void unique(Set<String> seen) {
        if (!seen.add(text())) {
            duplicate(text());
        }
    }

    /** The length of a text in UTF-8. */
    public int bytes() {
        return text().getBytes(StandardCharsets.UTF_8).length;
    }

    public void maxBytes(int max) {
        if (bytes() > max) {
            tooLong(max);
        }
    }

    /** Reports a list or map that is too long; false if it is. */
    public boolean maxItems(int max) {
        if (size() > max) {
            tooMany(size(), max);
        }
        return size() <= max;
    }

    public void between(long low, long high) {
        if (number() < low || number() > high) {
            invalidNumber(NameRules.range(low, high));
        }
    }

    public void nonNegative() {
        if (number() < 0) {
            invalidNumber(NEGATIVE);
        }
    }

    public void port() {
        invalid(number(), NameRules.portNumber(number()));
    }

    /**
     * Reports a struct that has changed, in the form of upstream's internal type.
     *
     * @param type such as {@code core.v1.PodSpec}
     */
    public void unchanged(JsonNode old, String type) {
        if (!Semantic.equal(type, value, old)) {
            invalidAs(type.substring(type.lastIndexOf('.') + 1), IMMUTABLE);
        }
    }

    /** Reports a scalar, or a list of scalars, that has changed. */
    public void unchanged(JsonNode old) {
        if (Semantic.equalScalars(value, old)) {
            return;
        }
        // Go shows the zero value of a field that was left out.
        JsonNode zero =
                old.isString()
                        ? StringNode.valueOf("")
                        : old.isNumber() ? IntNode.valueOf(0) : null;
        invalid(set() ? value : zero, IMMUTABLE);
    }
}
