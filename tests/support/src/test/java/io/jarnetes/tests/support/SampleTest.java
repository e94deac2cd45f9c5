package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SampleTest {

    private static final List<Integer> CASES = IntStream.range(0, 12).boxed().toList();

    @Test
    void theSameSeedChoosesTheSameCases() {
        assertThat(Sample.of("1a2b", "test", 4, CASES))
                .hasSize(4)
                .doesNotHaveDuplicates()
                .isSorted()
                .isEqualTo(Sample.of("1a2b", "test", 4, CASES))
                .isNotEqualTo(Sample.of("1a2b", "other", 4, CASES));
    }

    @Test
    void everyCaseHasItsTurn() {
        Set<Integer> chosen = new HashSet<>();
        for (int seed = 0; seed < 20; seed++) {
            chosen.addAll(Sample.of(String.valueOf(seed), "test", 4, CASES));
        }
        assertThat(chosen).containsExactlyInAnyOrderElementsOf(CASES);
        assertThat(Sample.of("all", "test", 4, CASES)).isEqualTo(CASES);
    }

    @Test
    void onlyASeedMovesTheBlockOfRandomInputs() {
        assertThat(Sample.choice("", "test", 10)).isZero();
        assertThat(Sample.choice("all", "test", 10)).isZero();
        assertThat(IntStream.range(0, 100).map(seed -> Sample.choice("" + seed, "test", 10)))
                .containsOnly(0, 1, 2, 3, 4, 5, 6, 7, 8, 9);
    }
}
