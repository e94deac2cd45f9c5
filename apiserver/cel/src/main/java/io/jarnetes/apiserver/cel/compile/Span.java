package io.jarnetes.apiserver.cel.compile;

/**
 * The lowest and highest value that a size or cost can have. Sums and products that don't fit into
 * a long become {@link Long#MAX_VALUE}.
 */
record Span(long min, long max) {

    static final Span UNKNOWN = new Span(0, Long.MAX_VALUE);
    static final Span ZERO = new Span(0, 0);
    static final Span ONE = new Span(1, 1);

    static Span of(long exactly) {
        return new Span(exactly, exactly);
    }

    Span plus(Span other) {
        return new Span(plus(min, other.min), plus(max, other.max));
    }

    Span times(Span other) {
        return new Span(times(min, other.min), times(max, other.max));
    }

    /** Rounds up. */
    Span times(double factor) {
        return new Span((long) Math.ceil(min * factor), (long) Math.ceil(max * factor));
    }

    /** The smallest span that contains both. */
    Span or(Span other) {
        return new Span(Math.min(min, other.min), Math.max(max, other.max));
    }

    static long plus(long a, long b) {
        long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE : sum;
    }

    static long times(long a, long b) {
        return Math.multiplyHigh(a, b) != 0 || a * b < 0 ? Long.MAX_VALUE : a * b;
    }
}
