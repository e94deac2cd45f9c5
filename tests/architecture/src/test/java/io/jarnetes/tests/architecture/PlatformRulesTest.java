package io.jarnetes.tests.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Rule 13. It reads the sources, because ArchUnit doesn't see string constants. */
class PlatformRulesTest {

    private static final Pattern PRODUCT = Pattern.compile("<module>(?!test|hack)(.*)</module>");

    @Test
    void onlyOsAsksForTheSystemsName() throws IOException {
        List<String> asking = new ArrayList<>();
        String modules = Files.readString(Checkout.path("pom.xml"));
        for (MatchResult module : PRODUCT.matcher(modules).results().toList()) {
            try (Stream<Path> all = Files.walk(Checkout.path(module.group(1) + "/src/main"))) {
                for (Path file : all.filter(each -> each.toString().endsWith(".java")).toList()) {
                    if (Files.readString(file).contains("\"os.name\"")) {
                        asking.add(String.valueOf(file.getFileName()));
                    }
                }
            }
        }
        assertThat(asking).containsExactly("Platform.java");
    }
}
