package io.jarnetes.testing;

/** Prints warnings in the tests' output. */
final class Warnings {

    private Warnings() {}

    static void print(String text) {
        System.err.println("jarnetes: warning: " + text);
    }
}
