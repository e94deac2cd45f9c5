package io.jarnetes.apiserver.cel.values;

/** An unsigned 64-bit integer. */
public record Uint(long bits) implements Comparable<Uint> {

    @Override
    public int compareTo(Uint other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    /** The nearest double. */
    public double toDouble() {
        // Numbers that are too large for a long are halved, with the lowest bit kept for rounding,
        // and then doubled.
        return bits >= 0 ? bits : (bits >>> 1 | bits & 1) * 2.0;
    }

    @Override
    public String toString() {
        return Long.toUnsignedString(bits);
    }
}
