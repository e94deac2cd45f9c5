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
        assertThat(sourcesWith("\"os\\.name\"")).containsExactly("Platform.java");
    }

    @Test
    void noPathHasACharacterThatWindowsForbids() throws IOException {
        String call = "(Path\\.of|\\.resolve|\\.resolveSibling)\\(";
        assertThat(sourcesWith(call + "[^\"();]*\"[^\"\\n]*[*?:<>|]")).isEmpty();
    }

    @Test
    void theTestLibraryQuotesLikeOs() throws IOException {
        String file = "%s/src/main/java/io/jarnetes/%s/WindowsWords.java";
        String original = Files.readString(Checkout.path(file.formatted("lib/os", "os")));
        assertThat(Checkout.path(file.formatted("testing/core", "testing")))
                .hasContent(original.replace("io.jarnetes.os;", "io.jarnetes.testing;"));
    }

    private static List<String> sourcesWith(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> found = new ArrayList<>();
        String modules = Files.readString(Checkout.path("pom.xml"));
        for (MatchResult module : PRODUCT.matcher(modules).results().toList()) {
            try (Stream<Path> all = Files.walk(Checkout.path(module.group(1) + "/src/main"))) {
                for (Path file : all.filter(each -> each.toString().endsWith(".java")).toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(String.valueOf(file.getFileName()));
                    }
                }
            }
        }
        return found;
    }
}
