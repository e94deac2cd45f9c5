package io.jarnetes.inspect.backup;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.StreamCorruptedException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Reads the regular files of a tar archive in the formats ustar, GNU and pax. As a stream, it is
 * the current file. Files may be sparse: etcd's have holes, which the tar of macOS leaves out.
 */
final class TarReader extends InputStream {
    private static final int BLOCK_BYTES = 512;
    private static final int HEADER_LIMIT_BYTES = 1 << 20;
    private static final int PART_LIMIT = 100_000;

    /** A part of a file that is in the archive. All else is zeros. */
    private record Part(long start, long length) {}

    private final InputStream in;
    private final Deque<Part> parts = new ArrayDeque<>();
    private long size;
    private long position;

    /** The bytes up to the next header. */
    private long left;

    TarReader(InputStream in) {
        this.in = in;
    }

    /** Moves to the next file, and returns its name; null at the end. */
    @Nullable String next() throws IOException {
        Map<String, String> extended = new HashMap<>();
        while (true) {
            in.skipNBytes(left);
            String header = take(BLOCK_BYTES);
            if (header.chars().allMatch(each -> each == 0)) {
                return null;
            }
            checkSum(header);
            size =
                    extended.containsKey("size")
                            ? number(extended.get("size"), 10)
                            : field(header, 124);
            left = Math.ceilDiv(size, BLOCK_BYTES) * BLOCK_BYTES;
            switch (header.charAt(156)) {
                case 'x' -> extended = records(take(size));
                case 'L' -> extended.put("path", text(take(size)));
                case '0', '\0', '7', 'S' -> {
                    begin(header, extended);
                    return name(header, extended);
                }
                default -> extended.clear();
            }
        }
    }

    private static void checkSum(String header) throws IOException {
        String stored = header.substring(148, 156);
        if (number(text(stored), 8) != header.chars().sum() - stored.chars().sum() + 8L * ' ') {
            throw malformed();
        }
    }

    private static String name(String header, Map<String, String> extended) {
        String folder = header.startsWith("ustar\0", 257) ? text(header.substring(345, 500)) : "";
        String name = extended.getOrDefault("path", folder + "/" + text(header.substring(0, 100)));
        return new String(
                extended.getOrDefault("GNU.sparse.name", name).getBytes(ISO_8859_1), UTF_8);
    }

    /** Each of pax's records is "LENGTH KEY=VALUE\n". */
    private static Map<String, String> records(String text) throws IOException {
        Map<String, String> records = new HashMap<>();
        for (int at = 0; at < text.length(); ) {
            int space = Math.max(at, text.indexOf(' ', at));
            int equals = text.indexOf('=', space);
            long end = at + number(text.substring(at, space), 10);
            if (equals < 0 || end < equals + 2L || end > text.length()) {
                throw malformed();
            }
            at = (int) end;
            records.put(text.substring(space + 1, equals), text.substring(equals + 1, at - 1));
        }
        return records;
    }

    private void begin(String header, Map<String, String> extended) throws IOException {
        parts.clear();
        position = 0;
        String realSize = extended.get("GNU.sparse.realsize");
        if (header.charAt(156) == 'S') {
            size = field(header, 483);
            for (String map = header.substring(386, 483); addParts(map); left += BLOCK_BYTES) {
                map = take(BLOCK_BYTES).substring(0, 505);
            }
        } else if (realSize != null) {
            size = number(realSize, 10);
            for (long count = line(); count > 0; count--) {
                add(line(), line());
            }
            take(Math.floorMod(left, BLOCK_BYTES));
        } else {
            add(0, size);
        }
    }

    /** Reads GNU's list of parts, whose last byte says whether another follows. */
    private boolean addParts(String map) throws IOException {
        for (int at = 0; at < map.length() - 1 && map.charAt(at) != 0; at += 24) {
            add(field(map, at), field(map, at + 12));
        }
        return !map.endsWith("\0");
    }

    private void add(long start, long length) throws IOException {
        if (parts.size() == PART_LIMIT || start + length > size) {
            throw malformed();
        }
        parts.add(new Part(start, length));
    }

    private long line() throws IOException {
        StringBuilder digits = new StringBuilder();
        while (digits.indexOf("\n") < 0 && digits.length() < 20) {
            digits.append(take(1));
        }
        return number(digits.toString(), 10);
    }

    private String take(long count) throws IOException {
        if (count > HEADER_LIMIT_BYTES) {
            throw malformed();
        }
        byte[] bytes = in.readNBytes((int) count);
        if (bytes.length < count) {
            throw new EOFException();
        }
        left -= count;
        return new String(bytes, ISO_8859_1);
    }

    /** A number in twelve bytes: octal, or binary from 8 GiB on. */
    private static long field(String header, int at) throws IOException {
        return header.charAt(at) == 0x80
                ? header.substring(at + 6, at + 12)
                        .chars()
                        .asLongStream()
                        .reduce(0, (high, low) -> high * 256 + low)
                : number("0" + text(header.substring(at, at + 12)).strip(), 8);
    }

    private static long number(String text, int radix) throws IOException {
        if (!text.strip().matches("[0-" + (radix - 1) + "]{1,16}")) {
            throw malformed();
        }
        return Long.parseLong(text.strip(), radix);
    }

    private static String text(String padded) {
        return padded.split("\0", 2)[0];
    }

    private static IOException malformed() {
        return new StreamCorruptedException("a header of the tar archive is invalid");
    }

    @Override
    public int read() throws IOException {
        byte[] one = readNBytes(1);
        return one.length == 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] buffer, int offset, int length) throws IOException {
        if (length == 0 || position >= size) {
            return length == 0 ? 0 : -1;
        }
        while (!parts.isEmpty()
                && parts.getFirst().start() + parts.getFirst().length() <= position) {
            parts.removeFirst();
        }
        Part part = parts.isEmpty() ? new Part(size, 0) : parts.getFirst();
        int count;
        if (position < part.start()) {
            count = (int) Math.min(length, part.start() - position);
            Arrays.fill(buffer, offset, offset + count, (byte) 0);
        } else {
            count =
                    in.read(
                            buffer,
                            offset,
                            (int) Math.min(length, part.start() + part.length() - position));
            if (count < 0) {
                throw new EOFException();
            }
            left -= count;
        }
        position += count;
        return count;
    }
}
