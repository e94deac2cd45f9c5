package io.jarnetes.base.yaml;

import io.jarnetes.text.SavedText;
import java.io.IOException;

/** From bytes to characters: a byte-order mark tells UTF-16 from UTF-8 and is left out. */
final class Characters {

    private Characters() {}

    static String decode(byte[] text) throws YamlException {
        String decoded;
        try {
            decoded = SavedText.decode(text);
        } catch (IOException e) {
            throw YamlException.of(utf8Problem(text));
        }
        if (!decoded.codePoints().allMatch(Characters::allowed)) {
            throw YamlException.of("control characters are not allowed");
        }
        return decoded;
    }

    private static boolean allowed(int c) {
        return c == '\t'
                || c == '\n'
                || c == '\r'
                || c >= ' ' && c <= '~'
                || c == 0x85
                || c >= 0xA0 && c <= 0xD7FF
                || c >= 0xE000 && c <= 0xFFFD
                || c >= 0x10000;
    }

    /** Go's message about the first malformed character. */
    private static String utf8Problem(byte[] text) {
        int at = 0;
        while (at < text.length) {
            int first = text[at] & 0xFF;
            int width =
                    first < 0x80 ? 1 : first < 0xC0 ? 0 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : 4;
            if (width == 0 || first >= 0xF8) {
                return "invalid leading UTF-8 octet";
            }
            if (at + width > text.length) {
                return "incomplete UTF-8 octet sequence";
            }
            for (int i = 1; i < width; i++) {
                if ((text[at + i] & 0xC0) != 0x80) {
                    return "invalid trailing UTF-8 octet";
                }
            }
            int shortest = width == 2 ? 0x80 : width == 3 ? 0x800 : 0x10000;
            int value = value(text, at, width);
            if (width > 1 && value < shortest) {
                return "invalid length of a UTF-8 sequence";
            }
            if (value >= 0xD800 && value <= 0xDFFF || value > 0x10FFFF) {
                return "invalid Unicode character";
            }
            at += width;
        }
        return "invalid UTF-8";
    }

    private static int value(byte[] text, int at, int width) {
        int value = width == 1 ? text[at] : text[at] & 0xFF >> (width + 1);
        for (int i = 1; i < width; i++) {
            value = value << 6 | text[at + i] & 0x3F;
        }
        return value;
    }
}
