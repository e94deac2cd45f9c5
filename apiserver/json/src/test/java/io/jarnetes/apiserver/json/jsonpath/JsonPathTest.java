package io.jarnetes.apiserver.json.jsonpath;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.RandomInput;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The transcript printer-columns.txt has upstream's answers, but only the first value of each. */
class JsonPathTest {

    private static final JsonNode DOCUMENT =
            JsonMapper.shared()
                    .readTree(
                            """
                            {"labels": {"a.b/c": "x"}, "list": [0, 1, 2, 3], "deep": [[[[[[[[[1]]]]]]]]],
                             "steps": [{"n": 1, "state": "Old"}, {"n": 2, "state": "New", "on": true}]}
                            """);

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    .labels.a\\.b/c | ["x"]
                    .labels['a\\.b/c'] | ["x"]
                    .labels['a.b/c'] | []
                    .labels.* | ["x"]
                    .list[*] | [0, 1, 2, 3]
                    .list[-1] | [3]
                    .list[1:-1] | [1, 2]
                    .list[::2] | [0, 2]
                    .list[3, 0] | [3, 0]
                    ..state | ["Old", "New"]
                    .steps[?(@.n >= 1)].state | ["Old", "New"]
                    .steps[?(@.state!="Old")].n | [2]
                    .steps[?(@.on)].n | [2]
                    .nothing[0].here | []
                    """)
    void pathsFindValues(String path, String found) throws JsonPathException {
        assertThat(JsonPath.parse(path).find(DOCUMENT)).hasToString(found);
    }

    @Test
    void workAndLengthAreBounded() {
        assertThatThrownBy(() ->
                        JsonPath.parse(".deep" + "[0,0,0,0,0,0,0,0,0,0]".repeat(9)).find(DOCUMENT))
                .hasMessage("the path visits more than 1000000 values");
        assertThatThrownBy(() -> JsonPath.parse(".a".repeat(2049)))
                .hasMessage("a path may have at most 4096 characters");
    }

    @Tag("random")
    @Test
    void randomPathsGiveValuesOrTheDocumentedError() {
        List<String> examples =
                List.of(
                        ".steps[?(@.state==\"N\\x65w\")].n",
                        ".steps[?(@.n<=-1.5)]['n','on']",
                        ".list[-3:4:2]",
                        ".deep[0,0][*]..[0]",
                        "..labels.*");
        List<String> tokens =
                List.of(
                        "[?(",
                        ")]",
                        "..",
                        ".*",
                        "[0,0]",
                        "'",
                        "\"",
                        "\\",
                        ":",
                        "}",
                        "==",
                        "true",
                        "9223372036854775807");
        RandomInput.ofText("JSONPath", examples, tokens)
                .refusedWith(JsonPathException.class)
                .feedText(5_000, text -> JsonPath.parse(text).find(DOCUMENT));
    }

    @Test
    void aLongOperatorTakesLinearTime() {
        String text = ".a[?(@.b" + "=".repeat(500_000) + "\n1)]";
        RandomInput.of("long operators", _ -> text.getBytes(UTF_8))
                .refusedWith(JsonPathException.class)
                .feedText(1, JsonPath::parse);
    }
}
