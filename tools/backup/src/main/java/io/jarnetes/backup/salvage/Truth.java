package io.jarnetes.backup.salvage;

/** An answer that may be unknown. */
enum Truth {
    NO,
    MAYBE,
    YES;

    static Truth of(boolean known) {
        return known ? YES : NO;
    }

    static Truth yesOrMaybe(boolean sure) {
        return sure ? YES : MAYBE;
    }

    Truth and(Truth other) {
        return compareTo(other) <= 0 ? this : other;
    }

    Truth or(Truth other) {
        return compareTo(other) >= 0 ? this : other;
    }

    Truth not() {
        return this == MAYBE ? MAYBE : of(this == NO);
    }
}
