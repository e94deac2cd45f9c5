package io.jarnetes.testhost.reset;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RewriteDetectorTest {

    private final RewriteDetector rewrites = new RewriteDetector();

    @Test
    void anObjectThatKeepsComingBackIsPersistent() {
        for (int round = 0; round < RewriteDetector.ROUNDS; round++) {
            assertThat(rewrites.persistent(List.of("/registry/minions/node-0"))).isFalse();
            assertThat(rewrites.persistent(List.of())).isFalse();
        }
        assertThat(rewrites.persistent(List.of("/registry/minions/node-0", "/registry/pods/n/p")))
                .isTrue();
    }

    @Test
    void everNewPodsAndTheirEventAreNot() {
        for (int round = 0; round < 100; round++) {
            List<String> keys = List.of("/registry/pods/n/web-" + round, "/registry/events/n/web");
            assertThat(rewrites.persistent(keys)).isFalse();
        }
    }
}
