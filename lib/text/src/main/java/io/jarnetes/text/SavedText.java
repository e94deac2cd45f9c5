package io.jarnetes.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Decodes the text files that people save: UTF-8 with or without a byte order mark, and UTF-16 with
 * one, which Windows PowerShell writes. The mark is left out.
 */
public final class SavedText {
    private static final String MARK = "\uFEFF";

    private SavedText() {}

    /**
     * The text of a file.
     *
     * @throws IOException if it can't be read or has another encoding; names the file and the line
     */
    public static String read(Path file) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        String text;
        try {
            text = decode(bytes);
        } catch (CharacterCodingException e) {
            throw otherEncoding(file, decodeLeniently(bytes), '\uFFFD');
        }
        // UTF-16 without a mark, and UTF-32, would pass as text with many zeros.
        if (text.indexOf(0) >= 0) {
            throw otherEncoding(file, text, '\0');
        }
        return text;
    }

    private static IOException otherEncoding(Path file, String text, char wrong) {
        long line = text.substring(0, text.indexOf(wrong) + 1).lines().count();
        return new IOException(
                file + ", line " + line + ": unknown encoding: save the file as UTF-8");
    }

    /** The encoding that a byte order mark names; UTF-8 if there is none. */
    public static Charset charset(byte[] bytes) {
        return switch (bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF)) {
            case 0xFFFE -> StandardCharsets.UTF_16LE;
            case 0xFEFF -> StandardCharsets.UTF_16BE;
            default -> StandardCharsets.UTF_8;
        };
    }

    /** Refuses bytes that are invalid in the text's {@link #charset}. */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        return withoutMark(charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
    }

    /** Replaces invalid bytes; for formats that skip what they don't know, such as PEM. */
    public static String decodeLeniently(byte[] bytes) {
        return withoutMark(new String(bytes, charset(bytes)));
    }

    private static String withoutMark(String text) {
        return text.startsWith(MARK) ? text.substring(1) : text;
    }
}
