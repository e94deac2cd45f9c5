package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.InternalForm;
import io.jarnetes.apiserver.server.registry.validation.NameRules;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * A field of an object: its value, its path, and the list for its errors.
 *
 * @param value a missing node if the field isn't set
 * @param path {@code spec.rules[0].verbs}; empty for the whole object
 */
public record Field(JsonNode value, String path, FieldErrors errors) {

    static final String NEGATIVE = "must be greater than or equal to 0";
    static final String IMMUTABLE = "field is immutable";

    /** A field inside this one. */
    Field at(String name) {
        return new Field(value.path(name), path.isEmpty() ? name : path + "." + name, errors);
    }

    /** The same value, whose errors name another path. */
    Field called(String otherPath) {
        return new Field(value, otherPath, errors);
    }

    /** The items of a list, each with its path. */
    List<Field> items() {
        List<Field> items = new ArrayList<>();
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            items.add(new Field(value.path(i), path + "[" + i + "]", errors));
        }
        return items;
    }

    /** The values of a map in the order of its keys, each with its path. */
    TreeMap<String, Field> entries() {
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
    boolean set() {
        return !value.isMissingNode() && !value.isNull();
    }

    /** Whether a text, list or map is missing or empty. */
    boolean empty() {
        return value.isString() ? value.asString().isEmpty() : value.isEmpty();
    }

    String text() {
        return value.asString("");
    }

    long number() {
        return value.asLong(0);
    }

    boolean flag() {
        return value.asBoolean(false);
    }

    /** The quantity in this field; null if there is none, or an invalid one. */
    @Nullable Quantity quantity() {
        try {
            return set() ? Quantity.parse(value.asString("")) : null;
        } catch (NumberFormatException e) {
            return null;
        }
    }

    void required(String detail) {
        errors.required(path, detail);
    }

    void forbidden(String detail) {
        errors.forbidden(path, detail);
    }

    void invalid(String detail) {
        errors.invalid(path, set() ? value : null, detail);
    }

    void duplicate() {
        errors.duplicate(path, value);
    }

    /** Reports a value that isn't one of these; a missing one is fine. */
    void supported(List<String> values) {
        if (set() && !values.contains(text())) {
            errors.notSupported(path, text(), values);
        }
    }

    /** Reports a text that is missing or isn't one of these. */
    void oneOf(List<String> values) {
        if (empty()) {
            required("");
        } else {
            supported(values);
        }
    }

    /** Requires one of the values. An empty string counts as set, as in a pointer field of Go. */
    void givenOneOf(List<String> values) {
        if (set()) {
            supported(values);
        } else {
            required("");
        }
    }

    void needed() {
        if (empty()) {
            required("");
        }
    }

    void needed(Function<String, List<String>> rule) {
        if (empty()) {
            required("");
        } else {
            follows(rule);
        }
    }

    /** Reports each error that a rule finds in this text. */
    void follows(Function<String, List<String>> rule) {
        errors.invalid(path, text(), rule.apply(text()));
    }

    void nonNegative() {
        if (number() < 0) {
            errors.invalid(path, number(), NEGATIVE);
        }
    }

    void port() {
        errors.invalid(path, number(), NameRules.portNumber(number()));
    }

    /**
     * Reports a struct that has changed, in the form of upstream's internal type with this name.
     */
    void unchanged(JsonNode old, String type) {
        if (!Meta.semanticallyEqual(value, old)) {
            errors.invalid(path, InternalForm.of(type, value), IMMUTABLE);
        }
    }

    /** Reports a value that has changed. */
    void unchanged(JsonNode old) {
        if (!Meta.semanticallyEqual(value, old)) {
            invalid(IMMUTABLE);
        }
    }
}
