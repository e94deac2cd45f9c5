package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/**
 * Replays the transcripts of a folder: a line that begins with {@code >} is a command, the lines
 * after it are what it must print. With {@code -Drewrite=true} the files are written anew; a
 * rewrite is committed only by someone who can explain the difference.
 */
public final class Transcripts {

    /** Runs the commands of one file; each file gets an interpreter of its own. */
    @FunctionalInterface
    public interface Interpreter {
        /**
         * @return the lines that the command prints, without indentation
         */
        List<String> run(String command) throws Exception;
    }

    private Transcripts() {}

    /**
     * One test for each file.
     *
     * @param folder such as {@code src/test/testdata/rollout}
     */
    public static Stream<DynamicTest> of(String folder, Supplier<Interpreter> interpreters)
            throws IOException {
        try (Stream<Path> files = Files.list(Path.of(folder))) {
            return files.sorted().toList().stream()
                    .map(file ->
                            DynamicTest.dynamicTest(
                                    file.getFileName().toString(),
                                    () -> replay(file, interpreters.get())));
        }
    }

    private static void replay(Path file, Interpreter interpreter) throws Exception {
        List<String> expected = Files.readAllLines(file);
        List<String> actual = new ArrayList<>();
        for (String line : expected) {
            if (line.startsWith(">")) {
                actual.add(line);
                interpreter.run(line.substring(1).strip()).forEach(out -> actual.add("  " + out));
            } else if (line.isBlank() || line.startsWith("#")) {
                actual.add(line);
            }
        }
        check(file, actual);
    }

    /** Compares lines with those of a file, or writes them there with {@code -Drewrite=true}. */
    public static void check(Path file, List<String> actual) throws IOException {
        if (Boolean.getBoolean("rewrite")) {
            Files.write(file, actual);
        } else {
            assertThat(String.join("\n", actual))
                    .isEqualTo(String.join("\n", Files.readAllLines(file)));
        }
    }
}
