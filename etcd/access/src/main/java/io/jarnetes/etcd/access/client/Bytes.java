package io.jarnetes.etcd.access.client;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import io.jarnetes.text.Utf8;

/** Strings that stand for bytes, as Go's do: each char is one byte. */
public final class Bytes {
    private Bytes() {}

    /** The bytes of a text in UTF-8. */
    public static String of(String text) {
        return Utf8.encode(text);
    }

    public static String of(ByteString bytes) {
        return bytes.toString(ISO_8859_1);
    }

    /** Decodes the bytes as UTF-8, for names of files and users. */
    public static String text(String bytes) {
        return Utf8.text(bytes);
    }

    /** The bytes themselves. */
    public static ByteString raw(String bytes) {
        return ByteString.copyFrom(bytes, ISO_8859_1);
    }
}
