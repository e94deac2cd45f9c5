package io.jarnetes.apiserver.server.customresources.schema;

import io.jarnetes.apiserver.formats.StringFormats;
import io.jarnetes.apiserver.formats.errors.FieldError;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Validates a value against a schema, in the words of k8s.io/kube-openapi: {@code spec.replicas in
 * body must be of type integer: "string"}.
 */
public final class SchemaValidation {

    /** What every value other than null adds to {@link #score}. */
    private static final int SCORE_OF_VALUE = 4;

    /** More than {@link FieldErrors} takes, so that it says that the list is cut off. */
    private static final long MAX_CHARACTERS = 2L * FieldErrors.MAX_CHARACTERS;

    private final List<FieldError> errors = new ArrayList<>();
    private long characters;

    /**
     * Grows with each check that applied, by upstream's weights. If no alternative fits, the client
     * gets the errors of the one that had most to say about the value.
     */
    private long score;

    /** Upstream ignores {@code x-kubernetes-int-or-string} when it checks a default. */
    private final boolean ofDefault;

    private SchemaValidation(boolean ofDefault) {
        this.ofDefault = ofDefault;
    }

    /**
     * @param old the value before an update, whose unchanged parts may be invalid; null for none
     * @param path where the value is; empty for a whole object
     */
    public static void validate(
            JsonNode value,
            @Nullable JsonNode old,
            StructuralSchema schema,
            String path,
            FieldErrors errors) {
        new SchemaValidation(false).report(new Correlation(value, old, schema), path, errors);
    }

    static void validateDefault(
            JsonNode value, StructuralSchema schema, String path, FieldErrors errors) {
        new SchemaValidation(true).report(new Correlation(value, null, schema), path, errors);
    }

    private void report(Correlation root, String path, FieldErrors to) {
        place(root, "");
        errors.stream().distinct().forEach(error -> to.add(SchemaErrors.below(path, error)));
    }

    private void place(Correlation place, String path) {
        if (characters > MAX_CHARACTERS) {
            return;
        }
        int before = errors.size();
        long charactersBefore = characters;
        value(place, path);
        if (errors.size() > before && place.old() != null && place.unchanged()) {
            errors.subList(before, errors.size()).clear();
            characters = charactersBefore;
        }
    }

    private void add(FieldError error) {
        if (characters <= MAX_CHARACTERS) {
            errors.add(error);
            characters += error.toString().length();
        }
    }

    private void value(Correlation place, String path) {
        JsonNode value = place.value();
        ValueRules rules = place.schema().rules();
        String type =
                place.schema().intOrString() && !ofDefault
                        ? "integer,string"
                        : place.schema().type();
        int fits = passes(TypeRules.type(value, place.schema(), type, path)) ? 1 : 0;
        if (value.isNull()) {
            score += fits;
        } else {
            boolean typed = !type.isEmpty() || !rules.format().isEmpty();
            score += SCORE_OF_VALUE + (typed ? 1 + fits : 0);
            alternatives(value, rules, path);
        }
        if (value.isString()) {
            text(value.stringValue(), rules, path);
        } else if (value.isNumber()) {
            score += 2;
            new NumberRules(value, path, this::add).check(place.schema());
        } else if (value.isArray()) {
            list(place, rules, path);
        }
        passes(TypeRules.enumeration(value, rules.enumeration(), path));
        if (value.isObject()) {
            object(place, rules, path);
        }
    }

    private boolean passes(@Nullable FieldError error) {
        if (error != null) {
            add(error);
        }
        return error == null;
    }

    private void text(String text, ValueRules rules, String path) {
        score += rules.format().isEmpty() ? 1 : 2;
        long length = text.codePointCount(0, text.length());
        if (rules.maxLength() != null && length > rules.maxLength()) {
            add(FieldError.tooLong(path, rules.maxLength().intValue()));
        } else if (rules.minLength() != null && length < rules.minLength()) {
            add(
                    SchemaErrors.inBody(
                            path, text, "should be at least " + rules.minLength() + " chars long"));
        } else if (rules.pattern() != null && !rules.pattern().occursIn(text)) {
            add(SchemaErrors.inBody(path, text, "should match '" + rules.pattern() + "'"));
        }
        if (!StringFormats.holds(rules.format(), text)) {
            add(TypeRules.mismatch(path, rules.format(), text));
        }
    }

    private void list(Correlation place, ValueRules rules, String path) {
        score += 2;
        int index = 0;
        for (Correlation item : place.items()) {
            place(item, path + "[" + index++ + "]");
        }
        size(place.value().size(), rules.minItems(), rules.maxItems(), "items", path);
    }

    private void object(Correlation place, ValueRules rules, String path) {
        score++;
        JsonNode object = place.value();
        StructuralSchema schema = place.schema();
        size(object.size(), rules.minProperties(), rules.maxProperties(), "properties", path);
        for (String name : object.propertyNames()) {
            Correlation field = place.field(name);
            if (field != null) {
                // Upstream has a dot in front of a map's key, even at the start of a path.
                boolean declared = schema.properties().containsKey(name);
                String key = SchemaErrors.key(name);
                place(field, declared ? SchemaErrors.child(path, key) : path + "." + key);
            } else if (Boolean.FALSE.equals(schema.allowsOthers())) {
                add(
                        FieldError.invalid(
                                path,
                                name,
                                path + "." + name + " in body is a forbidden property"));
            }
        }
        for (String name : rules.required()) {
            if (!object.has(name)) {
                add(FieldError.required(SchemaErrors.child(path, name), ""));
            }
        }
    }

    private void size(
            int size, @Nullable Long least, @Nullable Long most, String what, String path) {
        if (least != null && size < least) {
            add(SchemaErrors.inBody(path, size, "should have at least " + least + " " + what));
        }
        if (most != null && size > most) {
            add(FieldError.tooMany(path, size, most.intValue()));
        }
    }

    /** {@code allOf}, {@code anyOf}, {@code oneOf} and {@code not}. */
    private void alternatives(JsonNode value, ValueRules rules, String path) {
        if (!rules.anyOf().isEmpty()) {
            List<SchemaValidation> outcomes = outcomes(rules.anyOf(), value, path);
            if (valid(outcomes) == 0) {
                composite(path, "must validate at least one schema (anyOf)");
            }
            include(best(outcomes));
        }
        if (!rules.oneOf().isEmpty()) {
            oneOf(outcomes(rules.oneOf(), value, path), path);
        }
        if (!rules.allOf().isEmpty()) {
            List<SchemaValidation> outcomes = outcomes(rules.allOf(), value, path);
            outcomes.forEach(this::include);
            if (valid(outcomes) < outcomes.size()) {
                String none = valid(outcomes) == 0 ? ". None validated" : "";
                composite(path, "must validate all the schemas (allOf)" + none);
            }
        }
        if (rules.not() != null && valid(outcomes(List.of(rules.not()), value, path)) == 1) {
            composite(path, "must not validate the schema (not)");
        }
    }

    private void oneOf(List<SchemaValidation> outcomes, String path) {
        long valid = valid(outcomes);
        if (valid != 1) {
            String found = valid == 0 ? "none valid" : valid + " valid alternatives";
            composite(path, "must validate one and only one schema (oneOf). Found " + found);
        }
        if (valid <= 1) {
            include(best(outcomes));
        }
    }

    private static List<SchemaValidation> outcomes(
            List<StructuralSchema> schemas, JsonNode value, String path) {
        List<SchemaValidation> outcomes = new ArrayList<>();
        for (StructuralSchema schema : schemas) {
            SchemaValidation outcome = new SchemaValidation(false);
            outcome.place(new Correlation(value, null, schema), path);
            outcomes.add(outcome);
        }
        return outcomes;
    }

    private static long valid(List<SchemaValidation> outcomes) {
        return outcomes.stream().filter(each -> each.errors.isEmpty()).count();
    }

    /** The first valid outcome, or else the first with the highest score. */
    private static SchemaValidation best(List<SchemaValidation> outcomes) {
        SchemaValidation best = outcomes.getFirst();
        for (SchemaValidation each : outcomes) {
            if (each.errors.isEmpty()) {
                return each;
            }
            best = each.score > best.score ? each : best;
        }
        return best;
    }

    private void include(SchemaValidation other) {
        other.errors.forEach(this::add);
        score += other.score;
    }

    private void composite(String path, String message) {
        add(FieldError.invalid("", "", GoQuote.of(path) + " " + message));
    }
}
