package io.jarnetes.kubemodel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TolerationTest {

    private static final Taint TAINT = new Taint("cpus", "8", "NoSchedule");

    @ParameterizedTest
    @CsvSource({
        "cpus, Equal, 8, NoSchedule, true",
        "cpus, '', 8, '', true",
        "cpus, Equal, 9, NoSchedule, false",
        "cpus, Exists, '', NoSchedule, true",
        "'', Exists, '', '', true",
        "cpus, Exists, '', NoExecute, false",
        "memory, Exists, '', NoSchedule, false",
        "cpus, Gt, 8, NoSchedule, false",
        "cpus, Lt, 9, NoSchedule, false",
        "cpus, Gt, 4, NoSchedule, false",
    })
    void tolerates(String key, String operator, String value, String effect, boolean tolerated) {
        assertThat(new Toleration(key, operator, value, effect, null).tolerates(TAINT))
                .isEqualTo(tolerated);
    }
}
