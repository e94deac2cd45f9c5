package io.jarnetes.console.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.probe.Consensus;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.MemberState.Run;
import io.jarnetes.base.probe.RaftView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OverviewTest {

    private static final Run[] RUNS = Run.values();

    /** All members still believe in the leader, as they do just after a fault. */
    private static MemberState member(int id, int state, long leader) {
        Run run = RUNS[state / 2];
        RaftView.Role role = id == leader ? RaftView.Role.LEADER : RaftView.Role.FOLLOWER;
        RaftView view = new RaftView(role, 2, leader, leader, 1, 1, 1, List.of());
        boolean alive = run == Run.RUNNING || run == Run.PAUSED;
        return new MemberState("etcd-" + id, id, run, state % 2 == 1, 0, alive ? view : null);
    }

    /** The leader 0 is an election. */
    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "2, 1", "3, 0", "3, 1", "5, 0", "5, 1"})
    void everyCombinationOfFaults(int size, long leader) {
        int states = 2 * RUNS.length;
        for (int combination = 0; combination < Math.pow(states, size); combination++) {
            List<MemberState> members = new ArrayList<>();
            for (int id = 1, rest = combination; id <= size; id++, rest /= states) {
                members.add(member(id, rest % states, leader));
            }
            List<MemberState> running =
                    members.stream().filter(one -> one.run() == Run.RUNNING).toList();
            List<Long> together =
                    running.stream()
                            .filter(one -> size == 1 || !one.cut())
                            .map(MemberState::id)
                            .toList();
            Consensus expected;
            if (running.isEmpty()) {
                expected = Consensus.AWAY;
            } else if (together.size() <= size / 2) {
                expected = Consensus.NO_QUORUM;
            } else {
                expected = together.contains(leader) ? Consensus.LED : Consensus.ELECTING;
            }
            assertThat(new Overview(List.of(), members).consensus())
                    .as("%s", members)
                    .hasValue(expected);
        }
    }

    @ParameterizedTest
    @CsvSource({", true, ELECTING", ", false, NO_QUORUM", "silent:2379, true, NO_QUORUM"})
    void membersThatCantBeAskedMayBeElecting(
            @Nullable String endpoint, boolean started, Consensus expected) {
        List<Cluster.Member> others =
                List.of(
                        new Cluster.Member(2, "b", endpoint, started, false, null, "", false),
                        new Cluster.Member(3, "c", endpoint, started, false, null, "", false));
        MemberState own = member(1, 2 * List.of(RUNS).indexOf(Run.RUNNING), 0);
        assertThat(new Overview(others, List.of(own)).consensus()).hasValue(expected);
    }
}
