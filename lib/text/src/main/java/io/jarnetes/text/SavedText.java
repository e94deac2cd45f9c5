package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.yaml.snakeyaml.reader.UnicodeReader;

/**
 * Reads configuration files, and decodes the text that people save: UTF-8 with or without a byte
 * order mark, and UTF-16 with one, which Windows PowerShell writes. The mark is left out.
 */
public final class SavedText {

    /** Far more than any configuration has. A backup that is named by mistake isn't read. */
    private static final int MAX_MEBIBYTES = 32;

    private SavedText() {}

    /**
     * The text of a file.
     *
     * @throws IOException as {@link #bytes} and {@link #text} do
     */
    public static String read(Path file) throws IOException {
        return text(file, bytes(file));
    }

    /** What {@link #read} gives, in UTF-8, for the parsers that take bytes. */
    public static byte[] readAsUtf8(Path file) throws IOException {
        return read(file).getBytes(UTF_8);
    }

    /**
     * The content of a file, which may also be a pipe.
     *
     * @throws FileSystemException if it can't be opened
     * @throws IOException naming the file, if it can't be read or is too large
     */
    public static byte[] bytes(Path file) throws IOException {
        byte[] bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = in.readNBytes((MAX_MEBIBYTES << 20) + 1);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        if (bytes.length > MAX_MEBIBYTES << 20) {
            throw new IOException(
                    file
                            + " is larger than "
                            + MAX_MEBIBYTES
                            + " MiB, which is too much for a configuration file");
        }
        return bytes;
    }

    /**
     * The text in a file's content.
     *
     * @throws IOException naming the file and the line, if it has another encoding
     */
    public static String text(Path file, byte[] bytes) throws IOException {
        String text;
        try {
            text = decode(bytes);
        } catch (IOException e) {
            throw otherEncoding(file, new String(bytes, UTF_8), '\uFFFD');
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

    /**
     * @throws IOException if the bytes are invalid in their encoding
     */
    public static String decode(byte[] bytes) throws IOException {
        return new UnicodeReader(new ByteArrayInputStream(bytes)).readAllAsString();
    }

    /** Reads an invalid text as UTF-8, with U+FFFD for each invalid byte. */
    public static String decodeLeniently(byte[] bytes) {
        try {
            return decode(bytes);
        } catch (IOException e) {
            return new String(bytes, UTF_8);
        }
    }
}
