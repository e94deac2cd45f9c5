package io.jarnetes.testing;

/** What a custom resource's status shows, from worst to best. */
enum Readiness {
    UNREADY,
    /** A controller has written the status, but only its author knows whether that is final. */
    UNCLEAR,
    READY;

    static Readiness of(boolean ready) {
        return ready ? READY : UNREADY;
    }

    /** The worse of the two. */
    Readiness and(Readiness other) {
        return compareTo(other) <= 0 ? this : other;
    }
}
