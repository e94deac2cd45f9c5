package io.jarnetes.text.flags;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads lists and maps in a flag's value. For numbers, see {@link io.jarnetes.text.GoStrconv}. */
public final class FlagValues {
    private FlagValues() {}

    /** Reads {@code a,b,c}. Quotes have no special meaning, and empty items are kept. */
    public static List<String> list(String word) {
        return word.isEmpty() ? List.of() : List.of(word.split(",", -1));
    }

    /** Reads {@code key=value,key=value}, in this order. A key alone has an empty value. */
    public static Map<String, String> pairs(String word) {
        Map<String, String> pairs = new LinkedHashMap<>();
        for (String pair : list(word)) {
            if (pair.isEmpty()) {
                continue;
            }
            String[] parts = pair.split("=", 2);
            pairs.put(parts[0].strip(), parts.length == 1 ? "" : parts[1].strip());
        }
        return pairs;
    }
}
