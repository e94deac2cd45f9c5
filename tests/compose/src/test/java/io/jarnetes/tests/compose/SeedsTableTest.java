package io.jarnetes.tests.compose;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.labs.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every command of a text is either run or listed with a reason, and the README beside it has the
 * right numbers.
 */
class SeedsTableTest {

    @ParameterizedTest
    @CsvSource({
        "workshop, 122",
        "three-members, 74",
        "tour, 34",
        "configured, 21",
        "deep-dive, 51"
    })
    void everyCommandIsPlayedOrSaysWhyNot(String name, int commands) throws IOException {
        Seed seed = Seed.read(Path.of("src/test/testdata/seeds", name + ".txt"));
        List<Integer> numbers = new ArrayList<>(seed.played());
        Path onNodes = Path.of("src/test/testdata/seeds/nodes", name + ".txt");
        if (Files.exists(onNodes)) {
            numbers.addAll(Seed.read(onNodes).played());
        }
        int played = numbers.size();
        seed.left()
                .forEach(some ->
                        IntStream.rangeClosed(some.first(), some.last()).forEach(numbers::add));
        assertThat(numbers)
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.rangeClosed(1, commands).boxed().toList());
        assertThat(Files.readAllLines(Path.of("src/test/testdata/seeds/README.md")))
                .anySatisfy(line ->
                        assertThat(line)
                                .startsWith("| `" + name + "`")
                                .contains(" | %d | %d | ".formatted(commands, played)));
    }
}
