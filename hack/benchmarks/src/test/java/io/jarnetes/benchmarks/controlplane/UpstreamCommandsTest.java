package io.jarnetes.benchmarks.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UpstreamCommandsTest {
    private final UpstreamCommands commands =
            new UpstreamCommands(
                    """
                    /my\\ files/jarnetes etcd --name=a '--data-dir=data/a'
                    /my\\ files/jarnetes etcd --name=b
                    /my\\ files/jarnetes kube-apiserver --secure-port=7
                    /my\\ files/jarnetes kube-scheduler --leader-elect --leader-elect-identity=me
                    # only in Jarnetes: kube-scheduler --leader-elect-identity\
                    """);

    @Test
    void eachProcessKeepsItsArguments() {
        assertThat(commands.of("etcd"))
                .containsExactly(List.of("--name=a", "--data-dir=data/a"), List.of("--name=b"));
        assertThat(commands.apiserverPort()).isEqualTo(7);
    }

    @Test
    void ourOwnFlagsGoAndRateLimitsAreLifted() {
        assertThat(commands.of("kube-scheduler"))
                .containsExactly(
                        List.of(
                                "--leader-elect",
                                "--kube-api-qps=10000",
                                "--kube-api-burst=10000"));
    }
}
