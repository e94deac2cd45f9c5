package io.jarnetes.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.text.Utf8;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * The headers that name a user, for impersonation and behind a front proxy. Their values are UTF-8,
 * and are kept with a char for each byte, like all headers.
 */
public final class UserHeaders {
    private UserHeaders() {}

    /**
     * The headers for a user.
     *
     * @param prefix {@code Impersonate-} or {@code X-Remote-}
     * @param uid empty for none
     * @throws IOException if a value would arrive as another one
     */
    public static List<Map.Entry<String, String>> of(
            String prefix,
            String name,
            String uid,
            List<String> groups,
            Map<String, List<String>> extra)
            throws IOException {
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        headers.add(header(prefix + "User", name));
        if (!uid.isEmpty()) {
            headers.add(header(prefix + "Uid", uid));
        }
        for (String group : groups) {
            headers.add(header(prefix + "Group", group));
        }
        for (Map.Entry<String, List<String>> each : extra.entrySet()) {
            String key = URLEncoder.encode(each.getKey(), UTF_8).replace("+", "%20");
            for (String value : each.getValue()) {
                headers.add(header(prefix + "Extra-" + key, value));
            }
        }
        return headers;
    }

    private static Map.Entry<String, String> header(String name, String text) throws IOException {
        // HTTP/1.1 drops blanks around a value, so " system:masters" would gain rights on the way.
        if (!HeaderRules.isValue(text) || !text.equals(text.trim())) {
            throw HeaderRules.invalidValue(name);
        }
        return Map.entry(name, Utf8.encode(text));
    }

    /**
     * A user's {@code extra}, from the headers whose names have one of the prefixes.
     *
     * @param names of all headers
     * @param values of a header, by its name in any case
     */
    public static Map<String, List<String>> extra(
            List<String> prefixes,
            Collection<String> names,
            Function<String, List<String>> values) {
        Map<String, List<String>> extra = new TreeMap<>();
        for (String prefix : prefixes) {
            Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
            for (String name : names) {
                if (HeaderRules.hasPrefix(name, prefix) && seen.add(name)) {
                    String key = unescape(name.substring(prefix.length()).toLowerCase(Locale.ROOT));
                    List<String> texts = extra.computeIfAbsent(key, _ -> new ArrayList<>());
                    values.apply(name).forEach(value -> texts.add(Utf8.text(value)));
                }
            }
        }
        return extra;
    }

    private static String unescape(String key) {
        try {
            return URLDecoder.decode(key.replace("+", "%2B"), UTF_8);
        } catch (IllegalArgumentException e) {
            // Old clients don't escape keys.
            return key;
        }
    }
}
