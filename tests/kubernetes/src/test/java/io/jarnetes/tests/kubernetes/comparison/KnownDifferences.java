package io.jarnetes.tests.kubernetes.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The differences that a generator may find, from {@code
 * src/test/testdata/comparison/GENERATOR.txt}. Each paragraph gives a reason in lines that begin
 * with {@code #}, and then a regular expression on each line. A dot also matches a line break.
 */
final class KnownDifferences {

    private final List<Pattern> patterns = new ArrayList<>();

    KnownDifferences(String generator) throws IOException {
        Path file = Path.of("src/test/testdata/comparison", generator + ".txt");
        for (String paragraph : Files.readString(file).split("\n\n+", -1)) {
            for (String line : paragraph.lines().filter(each -> !each.startsWith("#")).toList()) {
                assertThat(paragraph).as("the reason for %s", line).startsWith("# ");
                patterns.add(Pattern.compile(line, Pattern.DOTALL));
            }
        }
    }

    boolean explain(String difference) {
        return patterns.stream().anyMatch(pattern -> pattern.matcher(difference).find());
    }
}
