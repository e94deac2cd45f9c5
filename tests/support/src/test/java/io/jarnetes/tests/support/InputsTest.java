package io.jarnetes.tests.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;

/** The inputs and cases that tests get from the properties of {@code hack/test}. */
class InputsTest {

    private static final List<Integer> INPUTS = IntStream.range(0, 20).boxed().toList();

    private final Properties given = System.getProperties();

    @BeforeEach
    void forgetTheFlagsOfThisRun() {
        System.setProperties((Properties) given.clone());
        List.of("long.seed", "seed", "rounds", "case", "case.names").forEach(System::clearProperty);
    }

    @AfterEach
    void restoreThem() {
        System.setProperties(given);
    }

    @Test
    void withoutALongSuiteTheInputsAreFewAndFixed() {
        assertThat(Seeds.range(2, 4)).containsExactly(1L, 2L);
        List<Integer> some = Seeds.some(4, INPUTS.stream()).toList();
        assertThat(some).hasSize(4).isSorted().isNotEqualTo(INPUTS.subList(0, 4));
        assertThat(Seeds.some(4, INPUTS.stream())).isEqualTo(some);
        Seeds.run(seed -> assertThat(seed).isZero());
    }

    @Test
    void eachSeedOfALongSuiteHasItsOwnInputs() {
        System.setProperty("long.seed", "0");
        assertThat(Seeds.range(2, 4)).containsExactly(1L, 2L, 3L, 4L);
        assertThat(Seeds.some(4, INPUTS.stream())).isEqualTo(INPUTS);
        System.setProperty("long.seed", "1");
        assertThat(Seeds.range(2, 4)).containsExactly(5L, 6L, 7L, 8L);
        assertThatThrownBy(() -> Seeds.run(seed -> assertThat(seed).isZero()))
                .hasMessageStartingWith("with -Dseed=1: ");
    }

    @Test
    void aPrintedSeedIsReplayedAlone() {
        System.setProperty("long.seed", "1");
        System.setProperty("seed", "7");
        assertThat(Seeds.range(2, 4)).containsExactly(7L);
        System.setProperty("rounds", "2");
        assertThat(Seeds.range(2, 4)).containsExactly(7L, 8L);
    }

    @Test
    void aPatternFindsCasesByTheirNames() {
        assertThat(cases("first-day", "lost-quorum")).containsExactly("first-day", "lost-quorum");
        System.setProperty("case", "quo|none");
        assertThat(cases("first-day", "lost-quorum")).containsExactly("lost-quorum");
        assertThatThrownBy(() -> cases("twice", "twice")).hasMessageContaining("unique names");
    }

    private static List<String> cases(String... names) {
        return Cases.of(Stream.of(names).map(name -> Named.of(name, name)))
                .map(Named::getPayload)
                .toList();
    }
}
