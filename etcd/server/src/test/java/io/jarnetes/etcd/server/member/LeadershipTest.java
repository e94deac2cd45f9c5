package io.jarnetes.etcd.server.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Transfers of leadership to members that never answer. */
@Tag("slow")
final class LeadershipTest {

    @Test
    void everyTransferIsAnsweredAfterMoreThanAnElection(@TempDir Path dir) throws Exception {
        try (TestCluster cluster = TestCluster.plain(dir, 1).startAll()) {
            EtcdMember member = cluster.server(0).member();
            long began = System.nanoTime();
            for (var moved : List.of(member.moveLeader(1), member.moveLeader(2))) {
                assertThat(moved)
                        .failsWithin(Duration.ofMinutes(2))
                        .withThrowableThat()
                        .withMessageEndingWith("leader transfer took too long");
            }
            assertThat(Duration.ofNanos(System.nanoTime() - began))
                    .isGreaterThan(member.config().timing().election().multipliedBy(2));
        }
    }
}
