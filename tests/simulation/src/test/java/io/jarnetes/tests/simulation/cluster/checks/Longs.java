package io.jarnetes.tests.simulation.cluster.checks;

import java.util.Arrays;

/** A growing array of numbers; 0 if an index has none. */
final class Longs {
    private long[] values = new long[64];

    long get(long index) {
        return index < values.length ? values[(int) index] : 0;
    }

    void set(long index, long value) {
        int at = Math.toIntExact(index);
        if (at >= values.length) {
            values = Arrays.copyOf(values, Math.max(at + 1, 2 * values.length));
        }
        values[at] = value;
    }
}
