package io.jarnetes.backup.salvage;

import java.util.Arrays;

/**
 * An endless array of longs that are 0 at first. Each 16 bits of a number are stored apart, in
 * chunks that exist only once they are needed, so that millions of small numbers take little heap.
 */
final class Column {
    private static final int CHUNK = 1 << 12;
    private static final int PARTS = Long.SIZE / Character.SIZE;

    private final char[] unused = new char[0];
    private char[][] chunks = new char[0][];

    long get(int index) {
        int first = index / CHUNK * PARTS;
        long value = 0;
        for (int part = 0; part < PARTS && first < chunks.length; part++) {
            char[] chunk = chunks[first + part];
            if (chunk.length > 0) {
                value |= (long) chunk[index % CHUNK] << (part * Character.SIZE);
            }
        }
        return value;
    }

    int getInt(int index) {
        return (int) get(index);
    }

    void set(int index, long value) {
        int first = index / CHUNK * PARTS;
        if (first >= chunks.length) {
            int before = chunks.length;
            chunks = Arrays.copyOf(chunks, 2 * (first + PARTS));
            Arrays.fill(chunks, before, chunks.length, unused);
        }
        for (int part = 0; part < PARTS; part++) {
            char bits = (char) (value >>> (part * Character.SIZE));
            if (chunks[first + part].length == 0 && bits != 0) {
                chunks[first + part] = new char[CHUNK];
            }
            if (chunks[first + part].length > 0) {
                chunks[first + part][index % CHUNK] = bits;
            }
        }
    }
}
