package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.text.GoDuration;
import io.jarnetes.text.GoStrconv;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.ThrowingConsumer;

class RandomInputTest {
    private static void feed(ThrowingConsumer<String> parser) {
        numbers().feedText(200, parser);
    }

    private static RandomInput numbers() {
        return RandomInput.ofText("numbers", List.of("12"), List.of("-"))
                .refusedWith(NumberFormatException.class);
    }

    @Test
    void longInputsShowRecursionAndSquareGrowth() {
        assertThatThrownBy(() -> feed(Pattern.compile("(?:\\d|-)*")::split))
                .hasMessageContaining("StackOverflowError");
        assertThatThrownBy(() -> feed(text -> GoStrconv.atoi(text.repeat(text.length() / 1000))))
                .hasMessageContaining("too long a message");
    }

    @Test
    void whatIsWrittenMustBeReadAsTheSame() {
        numbers().roundTripText(200, GoStrconv::atoi, String::valueOf);
        assertThatThrownBy(() -> numbers().roundTripText(200, GoStrconv::atoi, n -> n + "0"))
                .hasMessageContaining("the value changes");
        assertThatThrownBy(() -> numbers().roundTripText(200, GoStrconv::atoi, n -> n + "x"))
                .hasMessageContaining("what was written is refused");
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
