package io.jarnetes.etcd.server.driver;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.raft.Config;
import io.jarnetes.etcd.raft.RawNode;
import io.jarnetes.etcd.raft.log.MemoryStorage;
import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.raft.message.Snapshot;
import io.jarnetes.etcd.raft.message.SnapshotMetadata;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * When followers start an election before their election time-out, which is 100 to 200 ticks here.
 */
final class LostLeaderTest {
    private static final int ELECTION_TICKS = 100;
    private static final List<Long> IDS = List.of(1L, 2L, 3L, 4L, 5L);

    /**
     * All members, each at the index of its id minus one, with its driver and its LostLeader. All
     * can reach each other.
     */
    private final List<Member> members = new ArrayList<>();

    private final ArrayDeque<Message> sent = new ArrayDeque<>();
    private final List<Long> dead = new ArrayList<>();

    private record Member(long id, RaftDriver driver, LostLeader lostLeader) {
        long leader() {
            return driver.node().softState().lead();
        }
    }

    LostLeaderTest() {
        IDS.forEach(id -> members.add(member(id)));
        member(5).driver().node().campaign();
        deliver();
        assertThat(leaders()).containsOnly(5L);
    }

    private Member member(long id) {
        MemoryStorage storage = new MemoryStorage();
        storage.applySnapshot(
                new Snapshot(new byte[0], new SnapshotMetadata(ConfState.ofVoters(IDS), 1, 1)));
        RawNode node =
                new RawNode(
                        Config.builder(id, storage, new Random(id))
                                .electionTicks(ELECTION_TICKS)
                                .applied(1)
                                .checkQuorum(true)
                                .preVote(true)
                                .build());
        Recorder recorder = new Recorder();
        RaftDriver driver =
                new RaftDriver(
                        node, storage, recorder, sent::addAll, recorder, 1000, LogLimits.ofHeap());
        return new Member(id, driver, new LostLeader(id, node));
    }

    private Member member(int id) {
        return members.get(id - 1);
    }

    private List<Member> living() {
        return members.stream().filter(m -> !dead.contains(m.id())).toList();
    }

    private List<Long> leaders() {
        return living().stream().map(Member::leader).toList();
    }

    private void deliver() {
        do {
            living().forEach(m -> m.driver().process());
            for (Message m = sent.poll(); m != null; m = sent.poll()) {
                if (!dead.contains(m.from()) && !dead.contains(m.to())) {
                    Member to = members.get((int) m.to() - 1);
                    to.lostLeader().heard(m.from());
                    to.driver().step(m);
                }
            }
            living().forEach(m -> m.driver().process());
        } while (!sent.isEmpty());
    }

    private void tick(int times) {
        for (int i = 0; i < times; i++) {
            for (Member m : living()) {
                m.driver().tick();
                m.lostLeader().tick();
            }
            deliver();
        }
    }

    private long term() {
        return living().stream().mapToLong(m -> m.driver().hardState().term()).max().orElseThrow();
    }

    @Test
    void aNewLeaderIsElectedSoonAfterALeaderDied() {
        dead.add(5L);
        living().forEach(m -> m.lostLeader().disconnected(5));
        tick(2);
        assertThat(leaders()).containsOnly(0L);
        tick(1);
        assertThat(leaders()).containsOnly(1L);
    }

    /** The first member may be down as well, or lack entries. */
    @Test
    void theSecondCandidateWinsIfTheFirstIsDead() {
        dead.addAll(List.of(5L, 1L));
        living().forEach(m -> m.lostLeader().disconnected(5));
        tick(5);
        assertThat(leaders()).containsOnly(2L);
    }

    @Test
    void aLeaderStaysIfOnlyOneFollowerLostIt() {
        long term = term();
        member(1).lostLeader().disconnected(5);
        // The leader's heartbeats don't reach this member for a while.
        for (int i = 0; i < 4; i++) {
            member(1).driver().tick();
            member(1).lostLeader().tick();
            deliver();
        }
        tick(ELECTION_TICKS);
        assertThat(leaders()).containsOnly(5L);
        assertThat(term()).isEqualTo(term);
    }

    @Test
    void aLeaderStaysIfItsHeartbeatsContinue() {
        long term = term();
        living().forEach(m -> m.lostLeader().disconnected(5));
        tick(ELECTION_TICKS);
        assertThat(leaders()).containsOnly(5L);
        assertThat(term()).isEqualTo(term);
    }

    @Test
    void lostFollowersCauseNoElection() {
        dead.add(2L);
        LongStream.of(1, 3, 4, 5).forEach(id -> member((int) id).lostLeader().disconnected(2));
        tick(ELECTION_TICKS);
        assertThat(leaders()).containsOnly(5L);
    }

    @Test
    void anEarlyLeaderKnowsHowEarlyItIs() {
        LostLeader first = member(1).lostLeader();
        assertThat(first.ticksAhead(ELECTION_TICKS)).isZero();
        dead.add(5L);
        living().forEach(m -> m.lostLeader().disconnected(5));
        tick(3);
        assertThat(first.ticksAhead(ELECTION_TICKS)).isEqualTo(ELECTION_TICKS - 2);
        tick(ELECTION_TICKS);
        assertThat(first.ticksAhead(ELECTION_TICKS)).isZero();
    }
}
