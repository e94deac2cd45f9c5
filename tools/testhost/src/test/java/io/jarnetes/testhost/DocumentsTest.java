package io.jarnetes.testhost;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the texts, a semicolon stands for a line feed. */
class DocumentsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    {;"a": 1;}{"a": 2};;{"a": 3}; | 1 {"a":1} 3 {"a":2} 5 {"a":3}
                    {"a": 1} # why;---;a: 2;---;--- # none | 1 {"a":1} 2 {"a":2}
                    {"a": 1};---;{a: 2} | 1 {"a":1} 2 {"a":2}
                    {a: 0644, b: yes, c: "no", d: ~, e: 1_000} | 1 {"a":420,"b":true,"c":"no","d":null,"e":1000}
                    a: &x {b: 1, c: 1};d: {<<: *x, c: 2} | 1 {"a":{"b":1,"c":1},"d":{"b":1,"c":2}}
                    a: 1;a: 1 | 1 {"a":1}
                    a: é | 1 {"a":"\\u00E9"}
                    """)
    void documentsAreReadAsByKubectl(String text, String expected) {
        assertThat(String.join(" ", Documents.decode(text.replace(';', '\n'))))
                .isEqualTo(expected.replaceAll("(\\d) (\\S+)", "{\"line\":$1,\"value\":$2}"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a: 1;---;b: hunter2;b: 2 | line 4: the key "b" occurs twice
                    {"a": 1};{"b": "hunter2",;"b": 2};{} | line 3: a key occurs twice
                    a: 1;---;password: hunter2: x | line 3:
                    {"a": 1};{"b": hunter2 | line 2:
                    {a: 1};{b: hunter2} | line 2:
                    """)
    void nothingIsLostOrQuoted(String text, String message) {
        assertThatThrownBy(() -> Documents.decode(text.replace(';', '\n')))
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("hunter2");
    }
}
