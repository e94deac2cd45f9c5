package io.jarnetes.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import org.junit.jupiter.api.Test;

class ContainerRunTest {

    @Test
    void aContainerBecomesUnreadyAfterThreeFailedProbesInARow() {
        ContainerRun run = new ContainerRun(Clock.systemUTC());
        StringBuilder ready = new StringBuilder();
        "-+--+---+"
                .chars()
                .forEach(probe -> {
                    run.probed(probe == '+');
                    ready.append(run.isReady() ? '+' : '-');
                });
        assertThat(ready).hasToString("-++++++-+");
    }
}
