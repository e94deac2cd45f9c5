package io.jarnetes.apiserver.schema.generator;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Reads {@code shapes.txt}, whose head describes its form. */
final class Shapes {
    private final Map<String, Map<String, String>> marks = new HashMap<>();
    private final Map<String, Map<String, Integer>> orders = new HashMap<>();
    private final Set<String> withoutProtobuf = new TreeSet<>();
    private String packageName = "";

    static Shapes read() throws IOException {
        try (InputStream in = Shapes.class.getResourceAsStream("shapes.txt")) {
            if (in == null) {
                throw new IOException("shapes.txt is not beside " + Shapes.class.getName());
            }
            Shapes shapes = new Shapes();
            new BufferedReader(new InputStreamReader(in, UTF_8)).lines().forEach(shapes::line);
            return shapes;
        }
    }

    private void line(String line) {
        String[] words = line.split(" ");
        switch (words[0]) {
            case "#", "" -> {}
            case "@" -> packageName = words[1];
            case "&" -> {
                for (int i = 2; i < words.length; i++) {
                    withoutProtobuf.add(words[1] + "." + words[i]);
                }
            }
            default -> type(packageName + "." + words[0], words);
        }
    }

    private void type(String name, String[] words) {
        if (words[1].equals("=")) {
            Map<String, Integer> numbers = new LinkedHashMap<>();
            for (String word : List.of(words).subList(2, words.length)) {
                String[] parts = word.split("#", -1);
                numbers.put(parts[0], parts.length > 1 ? Integer.parseInt(parts[1]) : 0);
            }
            orders.put(name, numbers);
            withoutProtobuf.add(name);
            return;
        }
        Map<String, String> of = marks.computeIfAbsent(name, n -> new HashMap<>());
        for (int i = 1; i < words.length; i++) {
            int colon = words[i].indexOf(':');
            of.merge(
                    words[i].substring(0, colon),
                    words[i].substring(colon + 1),
                    (a, b) -> a + " " + b);
        }
    }

    /** The marks of a field, separated by spaces; empty if there are none. */
    String marks(String definition, String field) {
        Map<String, String> own = marks.get(definition);
        if (own == null && !orders.containsKey(definition)) {
            own = marks.get(likeV1(definition));
        }
        @Nullable String found = own == null ? null : own.get(field);
        return found == null ? "" : found;
    }

    /** The order of a type's fields if it is declared here, otherwise empty. */
    List<String> order(String definition) {
        return List.copyOf(orders.getOrDefault(definition, Map.of()).keySet());
    }

    /** A field's protobuf number if it is declared here, otherwise 0. */
    int number(String definition, String field) {
        return orders.getOrDefault(definition, Map.of()).getOrDefault(field, 0);
    }

    boolean hasNumbers(String definition) {
        return order(definition).stream().anyMatch(field -> number(definition, field) > 0);
    }

    /** Definition names that have no message in the protobuf artifact. */
    Set<String> withoutProtobuf() {
        return withoutProtobuf;
    }

    static String likeV1(String definition) {
        return definition.replaceFirst("\\.v\\d+(alpha|beta)\\d+\\.", ".v1.");
    }
}
