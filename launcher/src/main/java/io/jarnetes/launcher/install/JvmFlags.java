package io.jarnetes.launcher.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;

/** The lists in {@code jvm-flags.txt}, which explains them. */
public final class JvmFlags {

    /**
     * Chooses the list of flags for a command.
     *
     * @param command a command, or with {@code isPrefix} its beginning
     */
    record Rule(String command, boolean isPrefix, String list) {
        private static Rule parse(String text) {
            String[] sides = text.split("=", 2);
            return new Rule(sides[0].replace("*", ""), sides[0].endsWith("*"), sides[1]);
        }

        private boolean matches(String word) {
            return isPrefix ? word.startsWith(command) : word.equals(command);
        }
    }

    private final Map<String, List<String>> lists = new LinkedHashMap<>();

    JvmFlags() throws IOException {
        for (String line : resource("jvm-flags.txt")) {
            List<String> words = List.of(line.split(" +"));
            List<String> list = lists.computeIfAbsent(words.getFirst(), _ -> new ArrayList<>());
            for (String word : words.subList(1, words.size())) {
                list.addAll(word.startsWith("@") ? get(word.substring(1)) : List.of(word));
            }
        }
    }

    /** The lines of a file of this package, without comments and empty lines. */
    static List<String> resource(String name) throws IOException {
        try (InputStream in = Objects.requireNonNull(JvmFlags.class.getResourceAsStream(name))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.strip().startsWith("#"))
                    .toList();
        }
    }

    List<String> get(String list) {
        return List.copyOf(Objects.requireNonNull(lists.get(list), list));
    }

    /** A list as it is for a JVM that needs a {@link Trial}. */
    List<String> forTrial(String list) {
        return get(list).stream()
                .filter(flag -> get("only_measured").stream().noneMatch(flag::contains))
                .toList();
    }

    String line(String list) {
        return String.join(" ", get(list));
    }

    void forEach(BiConsumer<String, String> nameAndLine) {
        lists.keySet().forEach(name -> nameAndLine.accept(name, line(name)));
    }

    /** The first rule that matches counts. */
    List<Rule> rules() {
        return get("commands").stream().map(Rule::parse).toList();
    }

    String listFor(String command) {
        return rules().stream()
                .filter(rule -> rule.matches(command))
                .findFirst()
                .orElseThrow()
                .list();
    }

    /** Tells the user of a JVM that is never tuned what they are missing. */
    String untunedNote() {
        return "this Java gets no tuning flags or start-up caches; the programs start faster with OpenJDK";
    }
}
