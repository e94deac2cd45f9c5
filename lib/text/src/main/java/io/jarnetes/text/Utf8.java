package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;

/** Converts between text and Go's strings, which may hold any bytes: here one in each char. */
public final class Utf8 {
    private Utf8() {}

    /** The bytes of a text. */
    public static String encode(String text) {
        return new String(text.getBytes(UTF_8), ISO_8859_1);
    }

    /** The text in bytes. It loses those that are invalid, so keep keys as bytes. */
    public static String text(String bytes) {
        return new String(bytes.getBytes(ISO_8859_1), UTF_8);
    }

    /** Each invalid byte becomes a lone surrogate that ends with it, which no valid text has. */
    static String decode(String bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes.getBytes(ISO_8859_1));
        CharBuffer out = CharBuffer.allocate(bytes.length());
        CharsetDecoder decoder = UTF_8.newDecoder();
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (Character.MIN_LOW_SURROGATE + (in.get() & 0xff)));
        }
        return out.flip().toString();
    }

    /** Whether {@link #decode} made this code point of an invalid byte. */
    static boolean isInvalidByte(int rune) {
        return rune >= 0xdc80 && rune <= 0xdcff;
    }
}
