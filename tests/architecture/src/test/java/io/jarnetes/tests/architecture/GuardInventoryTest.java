package io.jarnetes.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each line of {@code docs/dev/upstream-checks} names a test, or a passage of missing.md, that
 * exists.
 */
class GuardInventoryTest {

    private static final Path TOP = Checkout.root();
    private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");

    private final Map<String, List<Path>> filesByName = new HashMap<>();
    private final Map<Path, String> texts = new HashMap<>();

    @Test
    void everyGuardIsTestedOrSaidToBeMissing() throws IOException {
        index(TOP.resolve("docs/reference/missing.md"));
        for (var module : MODULE.matcher(text(TOP.resolve("pom.xml"))).results().toList()) {
            index(TOP.resolve(module.group(1)).resolve("src/test"));
        }

        try (Stream<Path> tables = Files.list(TOP.resolve("docs/dev/upstream-checks"))) {
            List<String> guards =
                    tables.filter(file -> file.toString().endsWith(".tsv"))
                            .flatMap(file -> text(file).lines().skip(1))
                            .toList();

            assertThat(guards).isNotEmpty().doesNotHaveDuplicates();
            assertThat(guards.stream().filter(line -> !hasProof(line))).isEmpty();
        }
    }

    private boolean hasProof(String line) {
        String[] columns = line.split("\t", -1);
        if (columns.length != 3 || !columns[2].matches("[^#]+#.+")) {
            return false;
        }
        String[] proof = columns[2].split("#", 2);
        boolean isClass = !proof[0].contains(".");
        return filesByName.getOrDefault(isClass ? proof[0] + ".java" : proof[0], List.of()).stream()
                .anyMatch(file -> text(file).contains(isClass ? " " + proof[1] + "(" : proof[1]));
    }

    private void index(Path root) throws IOException {
        if (Files.exists(root)) {
            try (Stream<Path> files = Files.walk(root)) {
                files.filter(Files::isRegularFile)
                        .forEach(file ->
                                filesByName
                                        .computeIfAbsent(
                                                file.toFile().getName(), name -> new ArrayList<>())
                                        .add(file));
            }
        }
    }

    private String text(Path file) {
        return texts.computeIfAbsent(
                file,
                unread -> {
                    try {
                        return Files.readString(file);
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }
}
