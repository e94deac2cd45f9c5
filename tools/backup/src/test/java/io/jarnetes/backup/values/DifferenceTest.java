package io.jarnetes.backup.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DifferenceTest {
    @Test
    void aChangeFarDownKeepsItsLineNumbers() {
        String text =
                IntStream.rangeClosed(1, 50_000)
                        .mapToObj(i -> i + "\n")
                        .collect(Collectors.joining());
        Difference difference = Difference.between(text, text.replace("30000\n", "new\n"));
        assertThat(difference.truncated()).isFalse();
        assertThat(difference.lines())
                .extracting(line -> line.op() + line.text())
                .startsWith("@@@ -29997,7 +29997,7 @@")
                .contains("-30000", "+new")
                .hasSize(9);
        assertThat(Difference.between(text, text).lines()).isEmpty();
        assertThat(Difference.between(text, "").truncated()).isTrue();
    }
}
