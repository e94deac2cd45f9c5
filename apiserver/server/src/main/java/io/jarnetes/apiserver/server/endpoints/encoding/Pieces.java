package io.jarnetes.apiserver.server.endpoints.encoding;

import java.util.Arrays;
import java.util.function.Consumer;

/**
 * A body that consists of byte arrays which are in memory anyway, such as the objects of a list. It
 * is sent in parts, so even a very long one is never copied as a whole.
 */
public final class Pieces implements Body {

    private static final int PART_BYTES = 64 * 1024;

    private byte[][] arrays = new byte[16][];
    private int[] ranges = new int[32];
    private int count;
    private long size;

    public static Pieces of(byte[] bytes) {
        Pieces one = new Pieces();
        one.add(bytes);
        return one;
    }

    /**
     * @param bytes aren't copied, so they must not change afterwards
     */
    public void add(byte[] bytes) {
        add(bytes, 0, bytes.length);
    }

    public void add(byte[] bytes, int from, int end) {
        if (count == arrays.length) {
            arrays = Arrays.copyOf(arrays, 2 * count);
            ranges = Arrays.copyOf(ranges, 4 * count);
        }
        arrays[count] = bytes;
        ranges[2 * count] = from;
        ranges[2 * count + 1] = end;
        count++;
        size += end - from;
    }

    public void addAll(Pieces others) {
        for (int i = 0; i < others.count; i++) {
            add(others.arrays[i], others.ranges[2 * i], others.ranges[2 * i + 1]);
        }
    }

    @Override
    public long size() {
        return size;
    }

    /** The whole body as one array. */
    byte[] whole() {
        if (count == 1 && ranges[0] == 0 && ranges[1] == arrays[0].length) {
            return arrays[0];
        }
        byte[] all = new byte[Math.toIntExact(size)];
        int at = 0;
        for (int i = 0; i < count; i++) {
            int length = ranges[2 * i + 1] - ranges[2 * i];
            System.arraycopy(arrays[i], ranges[2 * i], all, at, length);
            at += length;
        }
        return all;
    }

    /** Passes the body on in parts of a size that suits sockets. */
    @Override
    public void writeTo(Consumer<byte[]> out) {
        // A single array stays whole, so that the server can tell what a slow client keeps in
        // memory.
        if (size <= PART_BYTES || count == 1) {
            out.accept(whole());
            return;
        }
        long left = size;
        byte[] part = new byte[PART_BYTES];
        int at = 0;
        for (int i = 0; i < count; i++) {
            int from = ranges[2 * i];
            int end = ranges[2 * i + 1];
            while (from < end) {
                int length = Math.min(end - from, part.length - at);
                System.arraycopy(arrays[i], from, part, at, length);
                from += length;
                at += length;
                if (at == part.length) {
                    out.accept(part);
                    left -= at;
                    part = new byte[(int) Math.min(PART_BYTES, left)];
                    at = 0;
                }
            }
        }
    }
}
