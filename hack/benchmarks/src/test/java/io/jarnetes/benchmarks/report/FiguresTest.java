package io.jarnetes.benchmarks.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FiguresTest {
    private static final Map<String, Target> TARGETS =
            Target.parse("# why\n\ntime\t1.5\t0.5\tless\nrate\t0.8\t2\tmore\n");

    private final Figures figures = new Figures("peer");

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "time;ms;-50;MISSED",
                "time;ms;50;goal met",
                "time;ms;100;limit met",
                "time;ms;150;limit met, worse",
                "time;ms;151;MISSED, worse",
                "rate;/s;200;goal met",
                "rate;/s;80;limit met, worse",
                "rate;/s;79;MISSED, worse",
                "free;ms;101;worse",
                "free;/s;101;''"
            })
    void onlyTheRatioIsJudged(String name, String unit, double ours, String verdict) {
        for (int machine : List.of(1, 7)) {
            Figures scaled = new Figures("peer");
            scaled.add(name, unit, true, ours * machine);
            scaled.add(name, unit, false, 100.0 * machine);
            assertThat(Row.in(scaled.table(TARGETS)).map(Row::verdict)).containsExactly(verdict);
            assertThat(scaled.missed(TARGETS).contains(name)).isEqualTo(verdict.contains("MISSED"));
        }
    }

    @Test
    void aRowHasMediansAndRanges() {
        List.of(9000, 1, 3).forEach(value -> figures.add("time", "ms", true, value));
        List.of(10, 14).forEach(value -> figures.add("time", "ms", false, value));
        assertThat(figures.table(TARGETS))
                .endsWith(
                        "| `time` | ms | 3.00 (1.00–9,000) | 12.0 (10.0–14.0) | peer | 0.25 |"
                                + " ≤ 1.50, 0.50 | goal met |\n");
    }

    @Test
    void aFigureWithoutARatioMissesItsLimit() {
        figures.add("time", "ms", true, 0.1);
        figures.add("rate", "/s", true, 5);
        figures.add("rate", "/s", false, 0);
        assertThat(figures.missed(TARGETS)).containsExactly("time", "rate");
    }

    @Test
    void aHarderCaseOfOurOwnIsJudgedButIsNotALoss() {
        figures.add("hard", "ms", true, 12);
        figures.add("easy", "ms", true, 10);
        figures.addQuotient("time", "hard", "easy");
        assertThat(figures.table(TARGETS))
                .endsWith("| our easy | 1.20 | ≤ 1.50, 0.50 | limit met |\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a 1 2 less", "a\t1\t2\tfewer", "a\t1\t1\tless\na\t2\t1\tless"})
    void malformedLimitsAreRefused(String text) {
        assertThatThrownBy(() -> Target.parse(text)).hasMessageContaining("targets.tsv");
    }

    @ParameterizedTest
    @ValueSource(strings = {"targets.tsv", "against.tsv"})
    void everyAimMeetsItsMust(String file) throws IOException {
        assertThat(Target.parse(Files.readString(Path.of(file))).values())
                .isNotEmpty()
                .allMatch(target -> target.verdict(target.aim()).equals("goal met"));
    }
}
