package io.jarnetes.text;

import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * JSON's strings, byte for byte as Go's encoding/json writes them, with {@code < > &} escaped.
 * Members of etcd compare hashes of these bytes.
 */
public final class JsonQuote {
    private static final String ESCAPES = "\"\\bfnrt";
    private static final String ESCAPED = "\"\\\b\f\n\r\t";

    private JsonQuote() {}

    /** The text in double quotes. */
    public static String of(String text) {
        StringBuilder out = new StringBuilder(text.length() + 2);
        append(out, text);
        return out.toString();
    }

    /** Like {@link #of} for bytes that needn't be UTF-8. Both strings have a char for each byte. */
    public static String ofBytes(String bytes) {
        return Utf8.encode(of(Utf8.decode(bytes)));
    }

    /** Appends the text in double quotes. */
    public static void append(StringBuilder out, String text) {
        write(out, text, true);
    }

    /** Escapes only what JSON requires, as upstream's logs and protobuf's JSON do. */
    public static void appendMinimal(StringBuilder out, String text) {
        write(out, text, false);
    }

    /** Appends a list of strings; an empty one is Go's nil slice, null. */
    public static void appendList(StringBuilder out, List<String> texts) {
        char before = '[';
        for (String text : texts) {
            append(out.append(before), text);
            before = ',';
        }
        out.append(texts.isEmpty() ? "null" : "]");
    }

    /** The text of a string, quotes included, that {@link JsonScanner} has checked. */
    public static String unquote(byte[] json, int from, int end) {
        String raw = new String(json, from + 1, end - from - 2, StandardCharsets.UTF_8);
        if (raw.indexOf('\\') < 0) {
            return raw;
        }
        StringBuilder text = new StringBuilder(raw.length());
        for (int at = 0; at < raw.length(); at++) {
            if (raw.charAt(at) != '\\') {
                text.append(raw.charAt(at));
                continue;
            }
            char kind = raw.charAt(++at);
            if (kind == 'u') {
                text.append((char) Integer.parseInt(raw, at + 1, at + 5, 16));
                at += 4;
            } else {
                text.append(kind == '/' ? kind : ESCAPED.charAt(ESCAPES.indexOf(kind)));
            }
        }
        return text.toString();
    }

    /** Whether Go escapes this character although JSON doesn't require it. */
    public static boolean isUnsafeInHtml(int c) {
        return c == '<' || c == '>' || c == '&' || c == 0x2028 || c == 0x2029;
    }

    private static void write(StringBuilder out, String text, boolean forHtml) {
        out.append('"');
        for (int at = 0; at < text.length(); ) {
            int c = text.codePointAt(at);
            at += Character.charCount(c);
            if (c < ' ' || c == '"' || c == '\\' || (forHtml && isUnsafeInHtml(c))) {
                int known = ESCAPED.indexOf(c);
                out.append(known < 0 ? "\\u%04x".formatted(c) : "\\" + ESCAPES.charAt(known));
            } else if (Utf8.isInvalidByte(c)) {
                out.append("\\ufffd");
            } else {
                out.appendCodePoint(c);
            }
        }
        out.append('"');
    }
}
