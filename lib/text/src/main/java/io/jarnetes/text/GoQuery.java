package io.jarnetes.text;

import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A query string or a form, as Go's {@code url.ParseQuery} reads it.
 *
 * @param values the valid parameters; none if there are more than Go reads
 * @param error Go's message if parameters were left out
 */
public record GoQuery(Map<String, List<String>> values, @Nullable String error) {
    private static final int MAX_PARAMETERS = 10_000;

    /**
     * @param charset gives the bytes of the text: ISO 8859-1 for the target of a request
     */
    public static GoQuery parse(String text, Charset charset) {
        String[] pairs = text.split("&", MAX_PARAMETERS + 1);
        if (pairs.length > MAX_PARAMETERS) {
            return new GoQuery(Map.of(), "number of URL query parameters exceeded limit");
        }
        Map<String, List<String>> values = new LinkedHashMap<>();
        String error = null;
        for (String pair : pairs) {
            if (pair.contains(";")) {
                // In Go, only this error replaces an earlier one.
                error = "invalid semicolon separator in query";
            } else if (!pair.isEmpty() && (error == null || UrlEscapes.isValid(pair))) {
                // Only the first bad escape gets here, so a request causes at most one exception.
                String[] halves = pair.split("=", 2);
                try {
                    String name = decode(halves[0], charset);
                    String value = halves.length == 1 ? "" : decode(halves[1], charset);
                    values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
                } catch (IllegalArgumentException e) {
                    error = error == null ? e.getMessage() : error;
                }
            }
        }
        return new GoQuery(values, error);
    }

    private static String decode(String text, Charset charset) {
        // The message about a bad escape shows a plus sign as it was written.
        return UrlEscapes.decode(UrlEscapes.isValid(text) ? text.replace('+', ' ') : text, charset);
    }
}
