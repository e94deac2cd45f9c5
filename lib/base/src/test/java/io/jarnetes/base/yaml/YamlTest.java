package io.jarnetes.base.yaml;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.text.SavedText;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Compares with the answers that {@code answers.go} has written beside the texts. */
class YamlTest {

    private static final Path ANSWERS = Path.of("src/test/testdata/yaml");
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();

    @ParameterizedTest
    @ValueSource(strings = {"scalars.jsonl", "documents.jsonl"})
    void readsLikeUpstream(String file) throws IOException {
        List<String> different = new ArrayList<>();
        List<String> lines = Files.readAllLines(ANSWERS.resolve(file));
        for (String line : lines) {
            JsonNode entry = JSON.readTree(line);
            String text = entry.path("yaml").asString();
            String expected =
                    entry.has("error")
                            ? entry.path("error").asString()
                            : JSON.writeValueAsString(entry.path("json"))
                                    + entry.path("strict").asString("");
            String found = read(text.getBytes(ISO_8859_1));
            if (!found.equals(expected)) {
                different.add(
                        JSON.writeValueAsString(text) + ": " + found + " instead of " + expected);
            }
        }
        assertThat(lines).hasSizeGreaterThan(300);
        assertThat(different).isEmpty();
    }

    private static String read(byte[] text) {
        try {
            Yaml.Document document = Yaml.read(text);
            String strict = document.strictError();
            return JSON.writeValueAsString(document.tree()) + (strict == null ? "" : strict);
        } catch (YamlException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Test
    void readsFilesWithByteOrderMarksAndCarriageReturns() throws IOException {
        String file = "\uFEFFon: [1, 2.5, null]\r\nname: é\r\n";
        List<@Nullable Object> items = new ArrayList<>(List.of(1L, new BigDecimal("2.5")));
        items.add(null);
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            assertThat(Yaml.values(SavedText.decode(file.getBytes(charset))))
                    .isEqualTo(Map.of("true", items, "name", "é"));
        }
    }

    @Test
    void takesDeepDocumentsUpToItsLimit() throws IOException {
        JsonNode tree = Yaml.read(nested(Nesting.MAX_DEPTH)).tree();
        int depth = 0;
        for (JsonNode node = tree; node != null && node.isContainer(); node = node.get(0)) {
            depth++;
        }
        assertThat(depth).isEqualTo(Nesting.MAX_DEPTH);
        assertThatThrownBy(() -> Yaml.read(nested(Nesting.MAX_DEPTH + 1)))
                .hasMessage("yaml: exceeded max depth of 600");
    }

    private static byte[] nested(int depth) {
        return ("[".repeat(depth) + "]".repeat(depth)).getBytes(UTF_8);
    }

    @Test
    void refusesAliasesThatMultiply() {
        StringBuilder text = new StringBuilder("a0: &a0 [x, x, x, x, x, x, x, x, x, x]\n");
        for (int i = 1; i < 10; i++) {
            String previous = "*a" + (i - 1);
            text.append("a%d: &a%d [%s]\n".formatted(i, i, (previous + ", ").repeat(10)));
        }
        assertThatThrownBy(() -> Yaml.read(text.toString().getBytes(UTF_8)))
                .hasMessage("yaml: document contains excessive aliasing");
    }

    @Test
    void onlyARealEscapeOfASurrogateIsRefused() throws YamlException {
        assertThat(Yaml.values("- '\\ud83c'\n- &a # \"\\ud83c\n  \"\\\\ud83c \\\"👋\""))
                .isEqualTo(List.of("\\ud83c", "\\ud83c \"👋"));
        for (String escape : List.of("\\ud83c\\udf89", "\\\\\\ud83c", "\\U0000D83C \\\"")) {
            assertThatThrownBy(() -> Yaml.values('"' + escape + '"'))
                    .hasMessage("yaml: found invalid Unicode character escape code");
        }
    }
}
