package io.jarnetes.apiserver.server.endpoints;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Collects texts for {@code Warning} headers (RFC 7234 §5.5), each once, as upstream does. They are
 * sent with every response, errors included.
 */
public final class Warnings implements Consumer<String> {

    /** If all texts together are longer, each is cut to {@link #MAX_CUT_CHARACTERS}. */
    private static final int MAX_TOTAL_CHARACTERS = 4 * 1024;

    private static final int MAX_CUT_CHARACTERS = 256;

    /** The beginning of a strict YAML reader's errors, each of which has its own line. */
    private static final String YAML_ERRORS = "yaml: unmarshal errors:\n";

    private final Set<String> texts = new LinkedHashSet<>();

    @Override
    public synchronized void accept(String text) {
        // Upstream can't put text with control characters into a header, and drops it.
        if (!text.isEmpty() && text.codePoints().noneMatch(Character::isISOControl)) {
            texts.add(text);
        }
    }

    /** Warns of errors that a strict decoder would refuse. */
    static void strict(List<String> errors, Consumer<String> warnings) {
        for (String error : errors) {
            int yaml = error.indexOf(YAML_ERRORS);
            if (yaml < 0) {
                warnings.accept(error);
            } else {
                error.substring(yaml + YAML_ERRORS.length())
                        .lines()
                        .map(String::strip)
                        .forEach(warnings);
            }
        }
    }

    List<Map.Entry<String, String>> headers() {
        boolean whole = texts.stream().mapToInt(Warnings::length).sum() <= MAX_TOTAL_CHARACTERS;
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        int written = 0;
        for (String text : texts) {
            String sent = whole || length(text) <= MAX_CUT_CHARACTERS ? text : cut(text);
            if (whole || written < MAX_TOTAL_CHARACTERS) {
                headers.add(Map.entry("Warning", header(sent)));
                written += length(sent);
            }
        }
        return headers;
    }

    private static int length(String text) {
        return text.codePointCount(0, text.length());
    }

    private static String cut(String text) {
        return text.substring(0, text.offsetByCodePoints(0, MAX_CUT_CHARACTERS));
    }

    /** The header's value: {@code 299 - "TEXT"}. */
    public static String header(String text) {
        return "299 - \"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"";
    }

    /**
     * Forgets all warnings. An update may run several times, and only the warnings of its last
     * attempt count.
     */
    void clear() {
        texts.clear();
    }
}
