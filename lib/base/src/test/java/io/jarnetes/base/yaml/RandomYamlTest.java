package io.jarnetes.base.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Damaged documents, and small ones that stand for a lot of work. */
@Tag("random")
class RandomYamlTest {
    private static final List<String> EXAMPLES =
            List.of(
                    "a: &x {b: [1, 0x1F, -.5e3, 1_0], ? c : ~}\nd: *x\ne:\n  <<: [*x]\n",
                    "%YAML 1.1\n%TAG !e! tag:a,2000:\n--- !e!a%21\n- !!binary YQ==\n- !!int '1'\n...\n",
                    "- |+2\n    text\n\n- >-\n  folded\n  line\n- - a # remark\n\t\n",
                    "\"\\x41\\u00e9\\U0001F600\\\n b\": 'it''s'\n1e30:\t2001-02-03\r\n");
    private static final List<String> TOKENS =
            List.of(
                    "[,],{,},- ,? ,: ,&x ,*x,<<: ,!,!!float ,!<,%,\\,\\U,F,9,\",',\n,\t,---\n,😀"
                            .split(","));

    @Test
    void damagedDocuments() {
        RandomInput.ofText("YAML", EXAMPLES, TOKENS)
                .refusedWith(YamlException.class)
                // As in Go, aliases may stand for about a million values.
                .allocatingUpToMib(1024)
                .feed(3000, Yaml::read);
    }

    @Test
    void aliasesOfALongTextAreLimited() {
        String text = "a: &a " + "x".repeat(10_000) + "\nb: [" + "*a,".repeat(1000) + "]";
        assertThatThrownBy(() -> Yaml.values(text))
                .hasMessageEndingWith("document contains excessive aliasing");
    }

    @Test
    void mergesCountAsLevels() {
        String text =
                "a: &a {}\n"
                        + "b: &b %s*a%s\na: &a %1$s*b%2$s\n"
                                .formatted("{<<: ".repeat(400), "}".repeat(400));
        assertThatThrownBy(() -> Yaml.values(text)).hasMessageContaining("exceeded max depth");
    }

    @Test
    void longScalarsTakeLinearTimeAndMemory() {
        String digits = "9".repeat(1_000_000);
        RandomInput.of("long scalars", _ -> digits.getBytes(UTF_8))
                .feedText(1, text -> assertThat(Yaml.values(text)).isEqualTo(digits));
    }
}
