package io.jarnetes.tests.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The guide's code comes from the examples, which {@link JavaProjectsTest} runs. */
class JavaGuideTest {

    @Test
    void everySnippetIsInAnExample() throws IOException {
        StringBuilder sources = new StringBuilder();
        for (String folder : List.of("operator/src", "quarkus/src")) {
            try (Stream<Path> files = Files.walk(Checkout.path("testing/examples/" + folder))) {
                for (Path file :
                        files.filter(each -> each.toString().matches(".*\\.(java|properties)"))
                                .toList()) {
                    sources.append(withoutSpaces(Files.readString(file)));
                }
            }
        }
        // The first snippet is a whole test, which FirstExampleTest runs.
        assertThat(UserProjects.blocks(UserProjects.GUIDE, "(?:java|properties)").stream().skip(1))
                .isNotEmpty()
                .allMatch(snippet -> sources.indexOf(withoutSpaces(snippet)) >= 0);
    }

    private static String withoutSpaces(String code) {
        return code.replaceAll("\\s", "");
    }
}
