package io.jarnetes.apiserver.schema.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * Duplicate and unknown fields of one document. Go's decoder finds both in a single pass, and
 * clients show them in that order; our parser finds all duplicate fields first.
 */
final class StrictErrors {

    private static final Pattern INDEX = Pattern.compile("\\[([0-9]{1,9})]");

    private StrictErrors() {}

    private record Found(String message, int[] place) {}

    /**
     * @param duplicates {@code duplicate field "spec.replicas"}; those that YAML reports come first
     * @param unknown {@code unknown field "spec.size"}
     */
    static List<String> inOrder(JsonNode document, List<String> duplicates, List<String> unknown) {
        if (duplicates.isEmpty()) {
            return unknown;
        }
        if (unknown.isEmpty()) {
            return duplicates;
        }
        List<String> ordered = new ArrayList<>();
        List<Found> found = new ArrayList<>();
        for (String message : duplicates) {
            if (!message.startsWith("duplicate field ")) {
                ordered.add(message);
            } else if (unknown.stream().noneMatch(each -> isWithin(path(message), path(each)))) {
                found.add(found(document, message));
            }
        }
        unknown.forEach(message -> found.add(found(document, message)));
        found.sort((a, b) -> Arrays.compare(a.place, b.place));
        found.forEach(each -> ordered.add(each.message));
        return ordered;
    }

    /** Go reports nothing inside a field that it doesn't know. */
    private static boolean isWithin(String path, String field) {
        return path.startsWith(field + ".") || path.startsWith(field + "[");
    }

    private static String path(String message) {
        return message.substring(message.indexOf('"') + 1, message.lastIndexOf('"'));
    }

    private static Found found(JsonNode document, String message) {
        return new Found(message, place(document, path(message)));
    }

    /** The position of each field and item on the path. Names of fields may contain dots. */
    private static int[] place(JsonNode document, String path) {
        List<Integer> places = new ArrayList<>();
        JsonNode node = document;
        String rest = path;
        while (!rest.isEmpty()) {
            int place = 0;
            JsonNode next = null;
            String step = "";
            for (Map.Entry<String, JsonNode> field : node.properties()) {
                if (rest.equals(field.getKey()) || isWithin(rest, field.getKey())) {
                    next = field.getValue();
                    step = field.getKey();
                    break;
                }
                place++;
            }
            Matcher index = INDEX.matcher(rest);
            if (node.isArray() && index.lookingAt()) {
                step = index.group();
                place = Integer.parseInt(index.group(1));
                next = node.path(place);
            }
            if (next == null) {
                break;
            }
            places.add(place);
            node = next;
            rest = rest.substring(step.length());
            rest = rest.startsWith(".") ? rest.substring(1) : rest;
        }
        return places.stream().mapToInt(Integer::intValue).toArray();
    }
}
