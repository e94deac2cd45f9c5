package io.jarnetes.console.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A teacher's Markdown. */
class ForeignTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "<script>x()</script>",
                "<details><summary>a</summary>",
                "</details>",
                "<code>",
                "<!-- a -->"
            })
    void htmlIsShownAsItWasWritten(String html) {
        assertThat(PageTree.ofForeign(html).findValuesAsString("text")).containsExactly(html);
        assertThat(PageTree.ofForeign("a " + html).findValuesAsString("tag")).containsExactly("p");
    }

    @Test
    void onlyWebLinksStayLinksAndImagesLeaveTheirDescriptions() {
        JsonNode tree =
                PageTree.ofForeign(
                        "[a](javascript:x) <data:x> [b](README.md) ![plan](https://a.invalid/x) [c](http://b.invalid)");
        assertThat(tree.findValuesAsString("tag")).containsExactly("p", "a");
        assertThat(tree.toString())
                .contains("plan", "http://b.invalid")
                .doesNotContain("a.invalid", "javascript");
    }

    @Test
    void headingsNumbersAndOutputKeepTheirMeaning() {
        assertThat(PageTree.ofForeign("# a").findValuesAsString("tag")).containsExactly("h2");
        assertThat(PageTree.ofForeign("3. a").at("/0/start").asInt()).isEqualTo(3);
        assertThat(PageTree.ofForeign("```console\nError\n```").findValuesAsString("command"))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'> ',''", "'- ',''", "**,**", "'*a ',' a*'", "![,](x)"})
    void deepNestingLosesNoText(String open, String close) {
        assertThat(PageTree.ofForeign(open.repeat(3000) + "core" + close.repeat(3000)).toString())
                .contains("core");
    }

    @Test
    void aHugeTableIsShownAsItWasWritten() {
        String table = "|a".repeat(200) + "\n" + "|-".repeat(200) + "\n|b".repeat(200);
        assertThat(PageTree.ofForeign(table).findValuesAsString("text")).containsExactly(table);
    }
}
