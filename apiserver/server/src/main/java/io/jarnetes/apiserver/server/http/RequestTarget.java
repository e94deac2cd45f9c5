package io.jarnetes.apiserver.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.net.HeaderRules;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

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
                && unescape(path) != null;
    }

    /**
     * @param target must be {@link #isValid}
     */
    static RequestTarget parse(String target) {
        String start = beforeQuery(target);
        String path = start.startsWith("/") ? start : ORIGIN.matcher(start).replaceFirst("");
        return new RequestTarget(
                Objects.requireNonNull(unescape(path)),
                start.length() == target.length()
                        ? Map.of()
                        : parameters(target.substring(start.length() + 1)));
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

    /** Parameters that can't be unescaped are left out. */
    private static Map<String, List<String>> parameters(String raw) {
        Map<String, List<String>> query = new LinkedHashMap<>();
        for (String pair : raw.replace('+', ' ').split("&", -1)) {
            int sign = pair.indexOf('=');
            String name = unescape(sign < 0 ? pair : pair.substring(0, sign));
            String value = unescape(sign < 0 ? "" : pair.substring(sign + 1));
            if (name != null && value != null && !pair.isEmpty() && !pair.contains(";")) {
                query.computeIfAbsent(name, key -> new ArrayList<>()).add(value);
            }
        }
        return query;
    }

    private static @Nullable String unescape(String text) {
        byte[] bytes = text.getBytes(ISO_8859_1);
        int size = 0;
        for (int i = 0; i < bytes.length; i++) {
            if (bytes[i] != '%') {
                bytes[size++] = bytes[i];
            } else if (i + 2 < bytes.length
                    && HexFormat.isHexDigit(bytes[i + 1])
                    && HexFormat.isHexDigit(bytes[i + 2])) {
                bytes[size++] = (byte) HexFormat.fromHexDigits(text, i + 1, i + 3);
                i += 2;
            } else {
                return null;
            }
        }
        return new String(bytes, 0, size, UTF_8);
    }
}
