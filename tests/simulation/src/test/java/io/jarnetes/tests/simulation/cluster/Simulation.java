package io.jarnetes.tests.simulation.cluster;

import io.jarnetes.etcd.raft.message.ConfState;
import io.jarnetes.etcd.server.linearizability.Linearizability;
import io.jarnetes.tests.simulation.cluster.checks.Invariants;
import io.jarnetes.tests.simulation.cluster.checks.Tally;
import io.jarnetes.tests.simulation.cluster.checks.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/** One run of a cluster: first under load with faults, then in a calm phase without faults. */
final class Simulation {
    private static final long TROUBLE_MICROS = Timeline.millis(40_000);
    private static final long PEACE_MICROS = Timeline.millis(20_000);
    private static final long ELECTION_MICROS = Timeline.millis(5_000);

    private final Trace trace = new Trace();
    private final Timeline timeline = new Timeline(trace);
    private final Tally tally = new Tally();
    private final Invariants invariants;
    private final World world;
    private final Cluster cluster;
    private final Troubles troubles;
    private final Client.Workload load;
    private final List<WatchClient> watchers = new ArrayList<>();
    private long steps;

    Simulation(long seed, Sabotage sabotage) {
        RandomGenerator random = new SplittableRandom(seed);
        Profile profile = Profile.random(random);
        List<Long> founders = LongStream.rangeClosed(1, profile.founders()).boxed().toList();
        invariants = new Invariants(trace, tally, ConfState.ofVoters(founders));
        Network network = new Network(timeline, random, profile, invariants, tally);
        world = new World(random, timeline, profile, tally, invariants, network, sabotage);
        cluster = new Cluster(world);
        load = new Client.Workload(world, cluster);
        for (int i = 0; i < profile.clients(); i++) {
            new Client(load).start();
        }
        for (int i = 0; i < profile.watchers(); i++) {
            WatchClient watcher = new WatchClient(world, cluster);
            watcher.start();
            watchers.add(watcher);
        }
        new Administrator(world, cluster).start();
        troubles = new Troubles(world, cluster);
        troubles.start();
    }

    /** Runs seeds without patched classes. */
    static LongFunction<Report> runner() {
        return seed -> new Simulation(seed, new Sabotage()).run();
    }

    /** Runs the simulation; throws an AssertionError, or any exception of the tested code. */
    Report run() {
        runUntil(TROUBLE_MICROS);
        world.network().calm();
        troubles.settle();
        long promised = load.realTime.promised();
        long revision = invariants.model().revision();
        runUntil(TROUBLE_MICROS + PEACE_MICROS);
        if (cluster.leader() == null) {
            // Disks still stall, so a leader may have stepped down just now.
            runUntil(TROUBLE_MICROS + PEACE_MICROS + ELECTION_MICROS);
        }
        boolean healed = cluster.leader() != null || !mayElectForLong();
        if (healed) {
            checkPeace(promised);
            watchers.forEach(watcher -> watcher.checkComplete(revision));
        }
        Linearizability.verify(load.history.operations());
        return new Report(
                world.profile().founders(),
                TROUBLE_MICROS + PEACE_MICROS,
                steps,
                load.realTime.writes(),
                load.realTime.reads(),
                watchers.stream().mapToLong(WatchClient::events).sum(),
                healed,
                invariants.leaderCount(),
                tally.oldTermCommits(),
                tally.counts(),
                trace.hash());
    }

    private void runUntil(long end) {
        while (timeline.runNext(end)) {
            steps++;
        }
    }

    /**
     * Whether a member that can't win may prevent the others from winning for any length of time.
     * This happens if it doesn't know that a stopped member was removed, and still counts on its
     * vote. Without pre-vote, its campaigns keep raising the term. Like in upstream, nothing tells
     * it of the removal.
     */
    private boolean mayElectForLong() {
        return !world.profile().preVote()
                && cluster.members().stream()
                        .map(Member::confState)
                        .anyMatch(conf -> conf != null && cluster.hasRemoved(conf.voters()));
    }

    /** At the end, all voters must be running, have a leader, and have all confirmed entries. */
    private void checkPeace(long promised) {
        Member leader = cluster.leader();
        ConfState conf = leader == null ? null : leader.confState();
        if (conf == null) {
            throw new AssertionError("no leader after the trouble\n" + cluster);
        }
        if (load.realTime.promised() <= promised) {
            throw new AssertionError("nothing was written after the trouble\n" + cluster);
        }
        for (Member m : cluster.members()) {
            if (conf.voters().contains(m.id())) {
                Life life = m.life();
                long has = life == null ? 0 : life.machine().index();
                if (has < promised) {
                    throw new AssertionError(
                            m.id()
                                    + " has applied "
                                    + has
                                    + ", promised was "
                                    + promised
                                    + "\n"
                                    + cluster);
                }
            }
        }
    }
}
