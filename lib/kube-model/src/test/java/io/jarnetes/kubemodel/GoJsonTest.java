package io.jarnetes.kubemodel;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class GoJsonTest {

    private static final JsonNode TREE =
            Json.parse("{\"a\":\"<x>&\\n\",\"b\":[1,true,null],\"c\":{},\"d\":[],\"e\":[{}]}");

    private static String compact(JsonNode tree) {
        return new String(GoJson.compact(tree), UTF_8);
    }

    @Test
    void lineIsCompactAndEndsWithNewline() {
        assertThat(new String(GoJson.line(TREE), UTF_8))
                .isEqualTo(
                        "{\"a\":\"\\u003cx\\u003e\\u0026\\n\",\"b\":[1,true,null],\"c\":{},"
                                + "\"d\":[],\"e\":[{}]}\n");
    }

    @Test
    void emptyListsAndMapsStayOnOneLine() {
        String indented =
                """
                {
                  "a": "\\u003cx\\u003e\\u0026\\n",
                  "b": [
                    1,
                    true,
                    null
                  ],
                  "c": {},
                  "d": [],
                  "e": [
                    {}
                  ]
                }\
                """;
        assertThat(new String(GoJson.indent(GoJson.line(TREE), "  "), UTF_8)).isEqualTo(indented);
        assertThat(GoJson.lines(TREE, "  ")).containsExactlyElementsOf(indented.lines().toList());
    }

    @Test
    void bracketsAndQuotesInStringsAreNotIndented() {
        JsonNode tree = Json.of("k\"{", "a\\\"]: {,");
        assertThat(GoJson.lines(tree, " "))
                .containsExactly("{", " \"k\\\"{\": \"a\\\\\\\"]: {,\"", "}");
    }

    /** Go has had short forms for \b and \f since 1.22. */
    @Test
    void escapesControlCharactersAsGoDoes() {
        assertThat(compact(Json.of("<k>", "\b\f\t\u0001\u007f\u2028é😀")))
                .isEqualTo("{\"\\u003ck\\u003e\":\"\\b\\f\\t\\u0001\u007f\\u2028é😀\"}");
    }

    @ParameterizedTest
    @CsvSource({
        "1.0, 1",
        "0.5, 0.5",
        "0.000001, 0.000001",
        "0.0000001, 1e-7",
        "1e20, 100000000000000000000",
        "1e21, 1e+21",
        "-12345e20, -1.2345e+24"
    })
    void floatsHaveTheFewestDigitsPossible(double value, String text) {
        assertThat(compact(Json.of("a", value))).isEqualTo("{\"a\":" + text + "}");
    }
}
