package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.StringNode;

/**
 * A field of an object: its value, its path, and the list for its errors.
 *
 * @param value a missing node if the field isn't set
 * @param path {@code spec.rules[0].verbs}; empty for the whole object
 */
public record Field(JsonNode value, String path, FieldErrors errors) {

    public static final String NEGATIVE = "must be greater than or equal to 0";
    public static final String IMMUTABLE = "field is immutable";
    public static final String BY_POLICY = "disallowed by cluster policy";

    /** A whole object. */
    public static Field of(JsonNode object, FieldErrors errors) {
        return new Field(object, "", errors);
    }

    /** The value of a map with this key. */
    public Field key(String key) {
        return new Field(value.path(key), path + "[" + key + "]", errors);
    }

    /** A field inside this one. */
    public Field at(String name) {
        return new Field(value.path(name), path.isEmpty() ? name : path + "." + name, errors);
    }

    /** The same value, whose errors name another path. */
    public Field called(String otherPath) {
        return new Field(value, otherPath, errors);
    }

    /** The items of a list, each with its path. */
    public List<Field> items() {
        List<Field> items = new ArrayList<>();
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            items.add(new Field(value.path(i), path + "[" + i + "]", errors));
        }
        return items;
    }

    /** The values of a map in the order of its keys, each with its path. */
    public TreeMap<String, Field> entries() {
        TreeMap<String, Field> entries = new TreeMap<>();
        value.properties()
                .forEach(each ->
                        entries.put(
                                each.getKey(),
                                new Field(
                                        each.getValue(),
                                        path + "[" + each.getKey() + "]",
                                        errors)));
        return entries;
    }

    /** Whether the field is set, in the sense of a pointer in Go. */
    public boolean set() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Whether a text, list or map is missing or empty. */
    public boolean empty() {
        return value.isString() ? value.asString().isEmpty() : value.isEmpty();
    }

    public String text() {
        return value.asString("");
    }

    public long number() {
        return value.asLong(0);
    }

    public boolean flag() {
        return value.asBoolean(false);
    }

    /** The quantity in this field; null if there is none, or an invalid one. */
    public @Nullable Quantity quantity() {
        try {
            return set() ? Quantity.parse(value.asString("")) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    public void required(String detail) {
        errors.required(path, detail);
    }

    public void forbidden(String detail) {
        errors.forbidden(path, detail);
    }

    public void invalid(String detail) {
        errors.invalid(path, set() ? value : null, detail);
    }

    /** Reports a struct or a list of them, in the form of the internal type with this name. */
    public void invalidAs(String type, String detail) {
        errors.invalid(path, InternalForm.shown(type, value), detail);
    }

    public void duplicate() {
        errors.duplicate(path, value);
    }

    /** Reports a value that isn't one of these; a missing one is fine. */
    public void supported(List<String> values) {
        if (set() && !values.contains(text())) {
            errors.notSupported(path, text(), values);
        }
    }

    /** Reports a text that is missing or isn't one of these. */
    public void oneOf(List<String> values) {
        if (empty()) {
            required("");
        } else {
            supported(values);
        }
    }

    /** Requires one of the values. An empty string counts as set, as in a pointer field of Go. */
    public void givenOneOf(List<String> values) {
        if (set()) {
            supported(values);
        } else {
            required("");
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
        errors.invalid(path, text(), rule.apply(text()));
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

    /** Like {@link #supported}, but a missing value is unsupported, too. */
    public void is(List<String> values) {
        if (!values.contains(text())) {
            errors.notSupported(path, text(), values);
        }
    }

    /** Reports a text that is among those seen before, and adds it to them. */
    public void unique(Set<String> seen) {
        if (!seen.add(text())) {
            errors.duplicate(path, text());
        }
    }

    /** The length of a text in UTF-8. */
    public int bytes() {
        return text().getBytes(StandardCharsets.UTF_8).length;
    }

    public void maxBytes(int max) {
        if (bytes() > max) {
            errors.add(FieldError.tooLong(path, max));
        }
    }

    /** Reports a list or map that is too long; false if it is. */
    public boolean maxItems(int max) {
        if (value.size() > max) {
            errors.add(FieldError.tooMany(path, value.size(), max));
        }
        return value.size() <= max;
    }

    public void between(long low, long high) {
        if (number() < low || number() > high) {
            errors.invalid(path, number(), NameRules.range(low, high));
        }
    }

    public void nonNegative() {
        if (number() < 0) {
            errors.invalid(path, number(), NEGATIVE);
        }
    }

    public void port() {
        errors.invalid(path, number(), NameRules.portNumber(number()));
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
        errors.invalid(path, set() ? value : zero, IMMUTABLE);
    }
}
