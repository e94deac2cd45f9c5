package io.jarnetes.launcher.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** The help text of the whole program, which {@code hack/run --help} prints from the source. */
public final class Help {

    private static final String FILE = "help.txt";

    private Help() {}

    public static String text() {
        try (InputStream in = Objects.requireNonNull(Help.class.getResourceAsStream(FILE))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
