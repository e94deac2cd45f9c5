package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.charset.Charset;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Percent escapes, and the characters that Go allows without them in each part of a URL. */
public final class UrlEscapes {
    private static final Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");
    private static final String IN_HOST = "!$&'()*+,;=:[]<>\"";
    private static final String IN_PATH = "$&+,/:;=@";

    /** Where a text stands; hosts and the zones of their addresses have stricter rules. */
    enum Part {
        HOST,
        ZONE,
        OTHER
    }

    private UrlEscapes() {}

    /**
     * @throws IllegalArgumentException with Go's message
     */
    static String decode(String text, Part part) {
        return new String(bytes(text.getBytes(UTF_8), part), UTF_8);
    }

    /**
     * Decodes a path or a parameter.
     *
     * @param charset gives the bytes of the text, which are then read as UTF-8
     * @throws IllegalArgumentException with Go's message, unless the text {@link #isValid}
     */
    public static String decode(String text, Charset charset) {
        byte[] in = text.getBytes(charset);
        return new String(text.indexOf('%') < 0 ? in : bytes(in, Part.OTHER), UTF_8);
    }

    /** Whether two hexadecimal digits follow each percent sign. */
    public static boolean isValid(String text) {
        return text.indexOf('%') < 0 || !BAD_ESCAPE.matcher(text).find();
    }

    private static byte[] bytes(byte[] in, Part part) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (int i = 0; i < in.length; i += in[i] == '%' ? 3 : 1) {
            if (in[i] == '%') {
                out.write(escaped(new String(in, i, Math.min(3, in.length - i), ISO_8859_1), part));
            } else if (part == Part.OTHER || in[i] < 0 || isPlain(in[i], IN_HOST)) {
                out.write(in[i]);
            } else {
                throw new IllegalArgumentException(
                        "invalid character " + GoQuote.of(new byte[] {in[i]}) + " in host name");
            }
        }
        return out.toByteArray();
    }

    private static int escaped(String escape, Part part) {
        if (escape.length() == 3
                && HexFormat.isHexDigit(escape.charAt(1))
                && HexFormat.isHexDigit(escape.charAt(2))) {
            int value = HexFormat.fromHexDigits(escape, 1, 3);
            boolean allowed =
                    switch (part) {
                        case HOST -> value >= 0x80 || value == '%';
                        case ZONE -> isPlain(value, IN_HOST + " %");
                        case OTHER -> true;
                    };
            if (allowed) {
                return value;
            }
        }
        throw new IllegalArgumentException(
                "invalid URL escape " + GoQuote.of(escape.getBytes(ISO_8859_1)));
    }

    /** A path as it was written if that needs no more escapes, and otherwise escaped anew. */
    static String path(String written) {
        byte[] decoded = bytes(written.getBytes(UTF_8), Part.OTHER);
        if (written.chars().allMatch(c -> isPlain(c, IN_PATH + "!'()*[]%"))) {
            return written;
        }
        return encode(decoded, IN_PATH);
    }

    /** Escapes a decoded path. */
    public static String encodePath(String path) {
        return encode(path.getBytes(UTF_8), IN_PATH);
    }

    /** Escapes all bytes that aren't {@link #isPlain}. */
    static String encode(byte[] bytes, String others) {
        StringBuilder text = new StringBuilder();
        HexFormat hex = HexFormat.of().withUpperCase();
        for (byte each : bytes) {
            if (isPlain(each, others)) {
                text.append((char) each);
            } else {
                hex.toHexDigits(text.append('%'), each);
            }
        }
        return text.toString();
    }

    /** Keeps the valid escapes of a text, and adds those that {@link java.net.URI} requires. */
    static String forUri(String text) {
        return encode(
                BAD_ESCAPE.matcher(text).replaceAll("%25").getBytes(UTF_8), IN_PATH + "!'()*?%");
    }

    /** Whether a character is unreserved (RFC 3986, section 2.3), or one of some others. */
    static boolean isPlain(int c, String others) {
        return c > 0
                && c < 0x80
                && (Character.isLetterOrDigit(c)
                        || "-._~".indexOf(c) >= 0
                        || others.indexOf(c) >= 0);
    }
}
