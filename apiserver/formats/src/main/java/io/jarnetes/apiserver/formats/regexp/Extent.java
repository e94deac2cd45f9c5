package io.jarnetes.apiserver.formats.regexp;

import java.util.List;

/**
 * The figures of a part of an expression on which there are limits.
 *
 * @param size an upper bound for its instructions
 * @param height the levels of its syntax tree
 * @param copies the largest product of the counts of nested repetitions
 */
record Extent(long size, int height, int copies) {
    static final Extent ATOM = new Extent(1, 1, 1);

    /** A sequence, or with forks a choice. */
    static Extent around(List<Extent> parts, int forks) {
        if (parts.size() <= 1) {
            return parts.isEmpty() ? ATOM : parts.getFirst();
        }
        long size = forks;
        int height = 0;
        int copies = 1;
        for (Extent part : parts) {
            size += part.size;
            height = Math.max(height, part.height);
            copies = Math.max(copies, part.copies);
        }
        return new Extent(size, height + 1, copies);
    }

    Extent captured() {
        return new Extent(size, height + 1, copies);
    }

    Extent repeated(int count, int forks) {
        return new Extent(
                Math.max(1, count * size + forks), height + 1, Math.max(1, count * copies));
    }
}
