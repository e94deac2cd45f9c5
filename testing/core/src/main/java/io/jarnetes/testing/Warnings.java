package io.jarnetes.testing;

import java.util.concurrent.atomic.AtomicBoolean;

/** Prints warnings in the tests' output. */
final class Warnings {

    private Warnings() {}

    /** Returns an action that prints the warning only the first time. */
    static Runnable once(String text) {
        AtomicBoolean printed = new AtomicBoolean();
        return () -> {
            if (!printed.getAndSet(true)) {
                print(text);
            }
        };
    }

    static void print(String text) {
        System.err.println("jarnetes: warning: " + text);
    }
}
