package io.jarnetes.cluster.up;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CauseFilterTest {

    /** Each character is a diagnosis, two seconds after the last. A dash means no cause. */
    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "a lasting cause is reported once, aaaa, true, 1, .a..",
        "passing causes are ignored, a-ab-, true, 1, .....",
        "a repair is reported at once, aa-bb, true, 1, .a-.b",
        "a busy machine gets more time, aaaaa, true, 5, ...a.",
        "a start that makes progress never fails, aaaa, false, 1, ...."
    })
    void reports(String name, String diagnoses, boolean stalled, double slowdown, String expected) {
        CauseFilter filter = new CauseFilter();
        StringBuilder reports = new StringBuilder();
        for (int i = 0; i < diagnoses.length(); i++) {
            String cause = diagnoses.substring(i, i + 1);
            List<String> causes = cause.equals("-") ? List.of() : List.of(cause);
            reports.append(
                    filter.accept(causes, i * 2_000_000_000L, stalled, slowdown) ? cause : ".");
        }
        assertThat(reports).as(name).hasToString(expected);
    }
}
