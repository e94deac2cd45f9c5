package io.jarnetes.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.observe.ComponentHealth;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.state.ComponentEntry;
import io.jarnetes.cluster.state.ComponentStatus;
import io.jarnetes.cluster.state.ComponentStatus.State;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StatusTableTest {

    @Test
    void itShowsWhatUpKnowsOfTheComponents() {
        Instant now = Instant.EPOCH;
        List<ComponentEntry> entries =
                Stream.of(
                                new ComponentStatus("etcd-1", State.RUNNING, 1, "two\nlines", null),
                                new ComponentStatus("etcd-2", State.REMOVED, 0, "", null),
                                new ComponentStatus(
                                        "kube-scheduler",
                                        State.WAITING,
                                        2,
                                        "lost",
                                        now.plusMillis(3500)),
                                new ComponentStatus("node", State.STOPPED, 0, "", null))
                        .map(status ->
                                new ComponentEntry(
                                        status,
                                        new Failure(Failure.Kind.OTHER, status.lastReason())))
                        .toList();
        List<ComponentHealth> answers =
                Stream.of("etcd-1", "etcd-2", "kube-scheduler", HealthCheck.NODES)
                        .map(name -> new ComponentHealth(name, Health.OK, "", false, "v", "url"))
                        .toList();
        StatusTable table = new StatusTable(answers, entries, now);
        assertThat(table.text(100))
                .isEqualTo(
                        """
                        COMPONENT         HEALTH            LEADER   VERSION   ADDRESS
                        etcd-1            ok                no       v         url
                        etcd-2            removed           -        -         url
                        kube-scheduler    restarts in 4 s   -        -         url
                        simulated nodes   stopped           -        -         url

                        etcd-1: 1 restart; last ended with: two lines
                        kube-scheduler: 2 restarts; last ended with: lost
                        """);
        assertThat(table.healthy()).isFalse();
    }
}
