package io.jarnetes.tests.promises;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The contents of {@code tests/released}. Names are relative to that folder. */
final class Releases {

    static final Path FOLDER = Checkout.path("tests/released");

    private Releases() {}

    static Stream<String> commits() {
        return files().map(file -> file.substring(0, file.indexOf('/'))).distinct();
    }

    /** The scripts, and the folders of the Maven projects. */
    static Stream<String> programs() {
        return files().filter(file -> file.matches("[^/]+/[^/]+(\\.sh|/pom\\.xml)"))
                .map(file -> file.replace("/pom.xml", ""));
    }

    /** The releases' files, without those that IDEs and file managers leave. */
    static Stream<String> files() {
        try (Stream<Path> all = Files.walk(FOLDER)) {
            return all
                    .filter(Files::isRegularFile)
                    .map(file -> FOLDER.relativize(file).toString().replace('\\', '/'))
                    .filter(file -> file.contains("/"))
                    .filter(file ->
                            !file.matches(".*/(\\..*|target/.*|.*\\.iml|Thumbs.db|desktop.ini)"))
                    .sorted()
                    .toList()
                    .stream();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
