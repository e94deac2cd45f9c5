package io.jarnetes.tests.support.labs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GuideTest {

    @ParameterizedTest
    @CsvSource({
        "a;...;b, a;b, true",
        "...;a;b, a;x;a;b, true",
        "took 5s, took 12ms, true",
        "E0104 15:25:42 failed, E1231 09:00:01 failed, true",
        "E0104 15:25:42 failed, W0104 15:25:42 failed, false",
        "a, a;error, false",
        "a;b, a, false",
        "...;a;..., x;y, false",
        "...;a, a;error, false",
        "...;a;...;b;..., b;a, false"
    })
    void onlyAGapHidesLines(String shown, String printed, boolean fits) {
        assertThat(Guide.fits(List.of(shown.split(";")), List.of(printed.split(";"))))
                .isEqualTo(fits);
    }

    @Test
    void aSectionHasOnlyItsOwnCommands(@TempDir Path dir) throws IOException {
        String section = "## %1$s\n```console\n$ %1$s \\\n  --flag\noutput\n```\n";
        String text = section.formatted("a") + section.formatted("b") + section.formatted("c");
        assertThat(new Guide(Files.writeString(dir.resolve("page.md"), text)).commands("b"))
                .containsExactly("b \\\n  --flag");
    }
}
