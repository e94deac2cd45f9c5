package io.jarnetes.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Captures standard error, where the library's warnings go. */
final class Stderr {

    private Stderr() {}

    static String of(Runnable work) {
        PrintStream before = System.err;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        System.setErr(new PrintStream(printed, true, UTF_8));
        try {
            work.run();
        } finally {
            System.setErr(before);
        }
        return printed.toString(UTF_8);
    }
}
