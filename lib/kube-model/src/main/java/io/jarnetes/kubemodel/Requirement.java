package io.jarnetes.kubemodel;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * One label's requirement in a selector, as upstream's {@code labels.Requirement}.
 *
 * @param values none for EXISTS and DOES_NOT_EXIST, several only for IN and NOT_IN
 */
public record Requirement(String key, Operator operator, List<String> values) {

    /**
     * The operators of selectors in text form and in objects; objects don't use EQUALS and
     * NOT_EQUALS.
     */
    public enum Operator {
        IN,
        NOT_IN,
        EQUALS,
        NOT_EQUALS,
        EXISTS,
        DOES_NOT_EXIST,
        GREATER_THAN,
        LESS_THAN;

        /** Whether it is Gt or Lt, which only node selectors and selectors in text form have. */
        boolean comparesNumbers() {
            return this == GREATER_THAN || this == LESS_THAN;
        }
    }

    public Requirement {
        values = List.copyOf(values);
    }

    /** Reads {@code {key, operator, values}}; null for what upstream refuses to read. */
    public static @Nullable Requirement of(JsonNode expression) {
        List<String> values = Trees.texts(expression, "values");
        String key = Trees.text(expression, "key");
        return switch (Trees.text(expression, "operator")) {
            case "In" -> values.isEmpty() ? null : new Requirement(key, Operator.IN, values);
            case "NotIn" -> values.isEmpty() ? null : new Requirement(key, Operator.NOT_IN, values);
            case "Exists" ->
                    values.isEmpty() ? new Requirement(key, Operator.EXISTS, values) : null;
            case "DoesNotExist" ->
                    values.isEmpty() ? new Requirement(key, Operator.DOES_NOT_EXIST, values) : null;
            case "Gt" ->
                    isNumber(values) ? new Requirement(key, Operator.GREATER_THAN, values) : null;
            case "Lt" -> isNumber(values) ? new Requirement(key, Operator.LESS_THAN, values) : null;
            default -> null;
        };
    }

    private static boolean isNumber(List<String> values) {
        return values.size() == 1 && number(values.getFirst()) != null;
    }

    /** A whole number of 64 bits; null for any other text. */
    private static @Nullable Long number(String text) {
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            return null;
        }
    }

    /**
     * Whether an object may have this label.
     *
     * @param label null where it has none by that key
     */
    public boolean accepts(@Nullable String label) {
        return switch (operator) {
            case IN, EQUALS -> label != null && values.contains(label);
            case NOT_IN, NOT_EQUALS -> label == null || !values.contains(label);
            case EXISTS -> label != null;
            case DOES_NOT_EXIST -> label == null;
            case GREATER_THAN -> compare(label) > 0;
            case LESS_THAN -> compare(label) < 0;
        };
    }

    /**
     * Compares the two as numbers; 0, which neither Gt nor Lt accepts, where one isn't a whole
     * number.
     */
    private int compare(@Nullable String label) {
        Long own = label == null ? null : number(label);
        Long bound = number(values.getFirst());
        return own == null || bound == null ? 0 : own.compareTo(bound);
    }

    @Override
    public String toString() {
        String all = String.join(",", values.stream().sorted().toList());
        return switch (operator) {
            case IN -> key + " in (" + all + ")";
            case NOT_IN -> key + " notin (" + all + ")";
            case EQUALS -> key + "=" + all;
            case NOT_EQUALS -> key + "!=" + all;
            case EXISTS -> key;
            case DOES_NOT_EXIST -> "!" + key;
            case GREATER_THAN -> key + ">" + all;
            case LESS_THAN -> key + "<" + all;
        };
    }
}
