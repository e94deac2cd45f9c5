package io.jarnetes.controllermanager.framework;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class PaceTest {

    private final Pace pace = new Pace();

    @Test
    void largeNamespacesHaveLongerPauses() {
        assertThat(pace.pause("ns/new")).isZero();
        pace.read("ns/few", 10);
        assertThat(pace.pause("ns/few")).isZero();
        pace.read("ns/many", 1000);
        assertThat(pace.pause("ns/many")).isEqualTo(Duration.ofMillis(200));
        pace.read("ns/many", 100_000);
        assertThat(pace.pause("ns/many")).isEqualTo(Duration.ofMillis(1475));
        pace.read("ns/many", 0);
        assertThat(pace.pause("ns/many")).isZero();
    }
}
