package io.jarnetes.launcher.snapshots;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ComebacksTest {

    private final Comebacks comebacks = new Comebacks();

    @Test
    void anObjectThatKeepsComingBackIsPersistent() {
        for (int round = 0; round < Comebacks.ROUNDS; round++) {
            assertThat(comebacks.persistent(List.of("/registry/minions/node-0"))).isFalse();
            assertThat(comebacks.persistent(List.of())).isFalse();
        }
        assertThat(comebacks.persistent(List.of("/registry/minions/node-0", "/registry/pods/n/p")))
                .isTrue();
    }

    @Test
    void everNewPodsAndTheirEventAreNot() {
        for (int round = 0; round < 100; round++) {
            List<String> keys = List.of("/registry/pods/n/web-" + round, "/registry/events/n/web");
            assertThat(comebacks.persistent(keys)).isFalse();
        }
    }
}
