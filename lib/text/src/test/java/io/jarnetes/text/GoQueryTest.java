package io.jarnetes.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoQueryTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a=1&&b&a=x+%2B=&=c | {a=[1, x +=], b=[], =[c]} |
                    é=%C3%A9           | {é=[é]}                   |
                    a=1;b=2&c=3        | {c=[3]} | invalid semicolon separator in query
                    a=%zz&;            | {}      | invalid semicolon separator in query
                    %1=a&b=%zz&c=%33   | {c=[3]} | invalid URL escape "%1"
                    a=%"+              | {}      | invalid URL escape "%\\"+"
                    """)
    void readsLikeGo(String text, String values, @Nullable String error) {
        GoQuery query = GoQuery.parse(text, UTF_8);
        assertThat(query.values()).hasToString(values);
        assertThat(query.error()).isEqualTo(error);
        assertThat(GoQuery.parse(new String(text.getBytes(UTF_8), ISO_8859_1), ISO_8859_1))
                .isEqualTo(query);
    }

    @Test
    void readsAtMostTenThousandParameters() {
        assertThat(GoQuery.parse("a&".repeat(9_999) + "a", UTF_8).values().get("a"))
                .hasSize(10_000);
        assertThat(GoQuery.parse("a&".repeat(10_000), UTF_8).values()).isEmpty();
    }
}
