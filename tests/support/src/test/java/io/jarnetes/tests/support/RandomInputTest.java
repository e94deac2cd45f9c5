package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

class RandomInputTest {
    private static void feed(ThrowingConsumer<String> parser) {
        RandomInput.ofText("numbers", List.of("12"), List.of("-"))
                .refusedWith(NumberFormatException.class)
                .feedText(20, parser);
    }

    @Test
    void onlyDocumentedErrorsInOurOwnWordsPass() {
        feed(GoStrconv::atoi);
        assertThatThrownBy(() -> feed(Long::parseLong))
                .hasMessageContainingAll("-Dseed=", "Java's words");
        assertThatThrownBy(() -> feed(GoDuration::parse))
                .hasMessageContaining("undocumented error at GoDuration.java");
    }
}
