package io.jarnetes.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.text.GoQuote;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** What Go's net/http allows in the head of a message (RFC 9110, section 5), and how to read it. */
public final class HeaderRules {
    private static final char DELETE = 0x7f;

    private HeaderRules() {}

    /**
     * Refuses a request in which a part could end its line and begin another.
     *
     * @throws IOException in Go's words, which leave out a header's value because it may be secret
     */
    public static void checkRequest(
            String method,
            String authority,
            String target,
            Iterable<Map.Entry<String, String>> headers)
            throws IOException {
        for (Map.Entry<String, String> header : headers) {
            if (!isToken(header.getKey())) {
                throw new IOException(
                        "net/http: invalid header field name " + GoQuote.of(header.getKey()));
            }
            if (!isValue(header.getValue())) {
                throw invalidValue(header.getKey());
            }
        }
        if (!isToken(method)) {
            throw new IOException("net/http: invalid method " + GoQuote.of(method));
        }
        if (!isValue(authority)) {
            throw new IOException("http: invalid Host header");
        }
        if (!isValue(target) || target.contains("\t")) {
            throw new IOException("net/http: can't write control character in Request.URL");
        }
    }

    static IOException invalidValue(String name) {
        return new IOException("net/http: invalid header field value for " + GoQuote.of(name));
    }

    /** Whether the name of a header begins with this, in any case. */
    public static boolean hasPrefix(String name, String prefix) {
        return name.regionMatches(true, 0, prefix, 0, prefix.length());
    }

    /** The credentials of the scheme Basic (RFC 7617). */
    public static String basic(String user, String password) {
        return "Basic "
                + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(UTF_8));
    }

    /** Whether the text can be a method or the name of a header. */
    public static boolean isToken(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c >= DELETE || "\"(),/:;<=>?@[\\]{}".indexOf(c) >= 0) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    /** Whether the text has no control characters except tabs. */
    public static boolean isValue(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < ' ' && c != '\t') || c == DELETE) {
                return false;
            }
        }
        return true;
    }

    /** The values of all headers with this name, in any case. */
    public static List<String> all(List<Map.Entry<String, String>> headers, String name) {
        return headers.stream()
                .filter(each -> each.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .toList();
    }

    /** The value of the first header with this name; empty if there is none. */
    public static String first(List<Map.Entry<String, String>> headers, String name) {
        List<String> values = all(headers, name);
        return values.isEmpty() ? "" : values.getFirst();
    }
}
