package io.jarnetes.backup.export;

import io.jarnetes.backup.values.KeyText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Collects what the user must know about an export, with one line for each subject. */
final class Notes {
    private final List<String> urgent = new ArrayList<>();
    private final Map<String, Set<String>> named = new LinkedHashMap<>();
    private final Map<String, Map<String, Integer>> counted = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();

    void add(String sentence) {
        named.putIfAbsent(sentence, new LinkedHashSet<>());
    }

    /** Adds a sentence that comes before all ordinary notes. */
    void urge(String sentence) {
        urgent.add(sentence);
    }

    /** Lists an object after a heading. */
    void name(String heading, Item item) {
        name(heading, item.name());
    }

    void name(String heading, String name) {
        named.computeIfAbsent(heading, _ -> new LinkedHashSet<>()).add(name);
    }

    void count(String heading, String type) {
        counted.computeIfAbsent(heading, _ -> new TreeMap<>()).merge(type, 1, Integer::sum);
    }

    /** Records that a wanted object is missing from the export, or isn't whole. */
    void fail(Item item, String problem) {
        name("missing or incomplete", item);
        failures.putIfAbsent(item.key(), problem);
    }

    List<String> failures() {
        return List.copyOf(failures.values());
    }

    List<String> lines(int mostNames) {
        List<String> lines = new ArrayList<>(urgent);
        named.forEach((heading, names) ->
                lines.add(names.isEmpty() ? heading : heading + ": " + list(names, mostNames)));
        counted.forEach((heading, types) ->
                lines.add(
                        types.entrySet().stream()
                                .map(each ->
                                        KeyText.of(each.getKey()) + " (" + each.getValue() + ")")
                                .collect(Collectors.joining(", ", heading + ": ", ""))));
        return lines;
    }

    private static String list(Set<String> names, int most) {
        return names.stream().limit(most).collect(Collectors.joining(", "))
                + (names.size() > most
                        ? " and %d more (--output-dir lists all in notes.txt)"
                                .formatted(names.size() - most)
                        : "");
    }
}
