package io.jarnetes.tests.support.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For {@link LongTestsTest}. The classes borrow names that {@code features.txt} lists. */
final class LongTestFixtures {

    private LongTestFixtures() {}

    @LongTest
    static class WineTest {
        @Test
        void passes() {}
    }

    @LongTest
    static class ComposeTest {
        @Test
        void passes() {}

        static Stream<String> broken() {
            throw new IllegalStateException("no arguments");
        }

        @ParameterizedTest
        @MethodSource("broken")
        void neverBegins(String argument) {
            assertThat(argument).isNotNull();
        }
    }

    static class BrowserTest {
        @LongTest
        @ParameterizedTest
        @ValueSource(ints = {1, 2})
        void failsTheSecondTime(int time) {
            assertThat(time).isOne();
        }
    }
}
