package io.jarnetes.apiserver.server.registry.selectors;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.kubemodel.syntax.LabelSelectorParser;
import io.jarnetes.kubemodel.syntax.SelectorException;
import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("random")
class RandomSelectorsTest {
    private static final List<String> TOKENS =
            List.of("(", ")", ",", "!", "=", ">", " in ", "\\", "/", "a.", "9", "é");

    @Test
    void labels() {
        RandomInput.ofText(
                        "label selectors",
                        List.of("a.io/b=c,!d", "a notin (b,,c),e!=", "a>1,b<20"),
                        TOKENS)
                .refusedWith(SelectorException.class)
                .feedText(
                        3000,
                        text ->
                                LabelSelectorParser.parse(text)
                                        .matches(Map.of("a", "9".repeat(20), "b", "1")));
    }

    @Test
    void fields() {
        RandomInput.ofText("field selectors", List.of("a.b=c,d!=", "a==b\\,\\=\\\\"), TOKENS)
                .refusedWith(SelectorException.class)
                .feedText(1000, FieldSelector::parse);
    }

    @Test
    void edgesAreRefusedInUpstreamsWords() {
        assertThatThrownBy(() -> LabelSelectorParser.parse("a>9223372036854775808"))
                .hasMessageEndingWith("must be an integer");
        assertThatThrownBy(() -> LabelSelectorParser.parse("\f"))
                .hasMessageContaining("name part must consist");
        assertThatThrownBy(() -> LabelSelectorParser.parse("a.".repeat(50_000) + "a/b"))
                .hasMessageContaining("must be no more than 253");
        assertThatThrownBy(() -> FieldSelector.parse("a=b\\cd"))
                .hasMessageEndingWith("invalid escape sequence: \\c");
    }
}
