package io.jarnetes.apiserver.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jarnetes.net.HeaderRules;
import io.jarnetes.text.GoQuery;
import io.jarnetes.text.UrlEscapes;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The decoded path and query of a request, as Go's net/url reads them. */
record RequestTarget(String path, Map<String, List<String>> query) {

    private static final Pattern ORIGIN = Pattern.compile("^[a-zA-Z][a-zA-Z0-9+.-]*://[^/]*");

    /**
     * @param target with a char for each byte
     */
    static boolean isValid(String target) {
        String path = beforeQuery(target);
        return (path.startsWith("/") || target.equals("*") || ORIGIN.matcher(path).find())
                && HeaderRules.isValue(target)
                && UrlEscapes.isValid(path);
    }

    /**
     * @param target must be {@link #isValid}
     */
    static RequestTarget parse(String target) {
        String start = beforeQuery(target);
        String path = start.startsWith("/") ? start : ORIGIN.matcher(start).replaceFirst("");
        return new RequestTarget(
                UrlEscapes.decode(path, ISO_8859_1),
                start.length() == target.length()
                        ? Map.of()
                        : GoQuery.parse(target.substring(start.length() + 1), ISO_8859_1).values());
    }

    /** About how much memory the words and parameters take once they are objects. */
    static long weight(String target) {
        long separators = 0;
        for (int i = 0; i < target.length(); i++) {
            separators += "/&,%".indexOf(target.charAt(i)) < 0 ? 0 : 1;
        }
        return separators * 128;
    }

    /** The query with its question mark; empty for none. */
    static String rawQuery(String target) {
        return target.substring(beforeQuery(target).length());
    }

    private static String beforeQuery(String target) {
        int mark = target.indexOf('?');
        return mark < 0 ? target : target.substring(0, mark);
    }
}
