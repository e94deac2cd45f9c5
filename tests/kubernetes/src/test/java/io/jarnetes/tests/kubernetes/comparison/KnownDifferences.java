package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The differences that a generator may find. {@code src/test/testdata/comparison/versions.txt} has
 * those between Kubernetes 1.34 and 1.36, and only applies beside 1.34. {@code GENERATOR.txt} has
 * our own.
 *
 * <p>Each paragraph gives a reason in lines that begin with {@code #}, and then a regular
 * expression on each line. A dot also matches a line break. In {@code versions.txt}, a line begins
 * with the name of its generator, or with {@code gates}.
 */
final class KnownDifferences {

    private static final Path FOLDER = Path.of("src/test/testdata/comparison");

    private final List<Pattern> patterns = new ArrayList<>();

    KnownDifferences(String generator) throws IOException {
        List<String> lines = new ArrayList<>(ofVersions(generator));
        lines.addAll(lines(generator + ".txt", "# "));
        lines.forEach(line -> patterns.add(Pattern.compile(line, Pattern.DOTALL)));
    }

    /** The feature gates with which upstream's 1.34 comes closest to 1.36. */
    static List<String> gates() throws IOException {
        return ofVersions("gates");
    }

    private static List<String> ofVersions(String name) throws IOException {
        if (UpstreamVersion.chosen() == UpstreamVersion.SERVED) {
            return List.of();
        }
        return lines("versions.txt", "# Source: ").stream()
                .filter(line -> line.startsWith(name + " "))
                .map(line -> line.substring(name.length() + 1))
                .toList();
    }

    /**
     * @param required begins a line of each paragraph that has more than comments
     */
    private static List<String> lines(String file, String required) throws IOException {
        List<String> lines = new ArrayList<>();
        for (String paragraph : Files.readString(FOLDER.resolve(file)).split("\n\n+", -1)) {
            if (lines.addAll(paragraph.lines().filter(line -> !line.startsWith("#")).toList())) {
                assertThat(paragraph.lines()).anyMatch(line -> line.startsWith(required), required);
            }
        }
        return lines;
    }

    boolean explain(String difference) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(difference).find());
    }
}
