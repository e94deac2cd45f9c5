package io.jarnetes.launcher.install;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The arrays of {@code hack/lib/flags}, which has the JVM's flags for all launchers. */
final class JvmFlags {

    private static final Pattern ARRAY = Pattern.compile("(?m)^(\\w+)=\\(([^)]*)\\)");
    private static final Pattern WORD = Pattern.compile("\"\\$\\{(\\w+)\\[@]}\"|'([^']*)'|\\S+");

    private final Map<String, List<String>> arrays = new HashMap<>();

    JvmFlags() throws IOException {
        try (InputStream in = Objects.requireNonNull(JvmFlags.class.getResourceAsStream("flags"))) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            ARRAY.matcher(text)
                    .results()
                    .forEach(array -> arrays.put(array.group(1), words(array.group(2))));
        }
    }

    private List<String> words(String text) {
        List<String> words = new ArrayList<>();
        for (MatchResult word : WORD.matcher(text).results().toList()) {
            if (word.group(1) != null) {
                words.addAll(get(word.group(1)));
            } else {
                words.add(Objects.requireNonNullElse(word.group(2), word.group()));
            }
        }
        return List.copyOf(words);
    }

    List<String> get(String array) {
        return Objects.requireNonNull(arrays.get(array), array);
    }
}
