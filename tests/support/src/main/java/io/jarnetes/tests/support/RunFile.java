package io.jarnetes.tests.support;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;

/**
 * The files through which the tests' JVMs report to {@code hack/test}. A system property names each
 * one. Without it, as in an IDE, the file is empty and nothing is written.
 */
public enum RunFile {
    /** For each sample, how many cases it left out, and its name. */
    LEFT_OUT("sample.leftOut"),
    /** For each scenario, why it runs or doesn't, a tab, and its title. */
    SCENARIOS("scenarios.log"),
    /** The titles of the scenarios that have passed since a complete run began. */
    PASSED("scenarios.passed");

    private final String property;

    RunFile(String property) {
        this.property = property;
    }

    public void add(String line) {
        String file = System.getProperty(property);
        if (file == null) {
            return;
        }
        try {
            Files.writeString(
                    Path.of(file),
                    line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public List<String> lines() {
        String file = System.getProperty(property);
        try {
            return file == null ? List.of() : Files.readAllLines(Path.of(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
