package io.jarnetes.tests.etcd.mixed.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.etcd.mixed.cluster.Cluster;
import io.jarnetes.tests.etcd.mixed.cluster.Implementation;
import io.jarnetes.tests.etcd.mixed.cluster.Node;
import io.jarnetes.tests.etcd.mixed.cluster.Settings;
import io.jarnetes.tests.etcd.mixed.cluster.Upstream;
import io.jarnetes.tests.etcd.mixed.history.Request.Kind;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Three processes of our etcd under load, with one fault after the other. Each fault lasts for a
 * number of answers, not for a time. A seed chooses the faults and requests, but not their timing.
 * {@code -Dmembers=GO} runs upstream's etcd instead, which checks the model.
 *
 * <p>Porcupine checks the requests and watches against the model in {@code tests/tools/porcupine}.
 */
@Tag("etcd")
@Tag("integration")
final class LinearizabilityPeersTest {
    private static final Implementation MEMBERS =
            Implementation.valueOf(System.getProperty("members", "JAVA"));

    /** Every fault hits the leader once, and this many hit a follower too. */
    private static final int FOLLOWER_FAULTS = 3;

    @TempDir private Path dir;

    private enum Fault {
        KILL,
        KILL_ALL,
        PAUSE,
        ISOLATE,
        /** A leader that wakes up alone still believes that it leads. */
        WAKE_ISOLATED,
        /** Both ends still reach the third member. */
        CUT_ONE_LINK,
        REPLACE
    }

    private record Step(Fault fault, boolean hitsLeader) {}

    static LongStream seeds() {
        return Seeds.range(1, 5);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void historiesAreLinearizable(long seed) throws IOException {
        Random random = new Random(seed);
        try (Cluster cluster = start();
                Load load = new Load(cluster, seed)) {
            load.awaitProgress();
            for (Step step : steps(random)) {
                Node leader = cluster.leader();
                List<Node> followers = others(cluster, leader);
                Node follower = followers.get(random.nextInt(followers.size()));
                if (step.hitsLeader()) {
                    inject(step.fault(), leader, follower, cluster, load);
                } else {
                    inject(step.fault(), follower, leader, cluster, load);
                }
                cluster.network().heal();
                load.awaitAllMembers();
                load.awaitProgress();
            }
            load.verify();
        }
    }

    @Test
    void aSerializableReadFromAnIsolatedMemberIsFound() throws IOException {
        try (Cluster cluster = start();
                Load load = new Load(cluster, 1)) {
            load.awaitAllMembers();
            Node victim = others(cluster, cluster.leader()).getFirst();
            isolate(cluster, victim);
            load.awaitProgress();
            long since = load.now();
            load.ask(victim, Request.of(Kind.LOCAL_LIST, ""));
            Eventually.until("the stale answer", () -> !answers(load, victim, since).isEmpty());
            cluster.network().heal();
            assertThatThrownBy(load::verify)
                    .hasMessageStartingWith(
                            "not linearizable: " + victim.name() + " answered {Kind:LOCAL_LIST");
        }
    }

    private Cluster start() throws IOException {
        // With short logs, a member that comes back needs a snapshot. The strict check would
        // require all members to be connected for five seconds before a change of membership.
        Settings settings =
                Settings.PLAIN
                        .asProcesses()
                        .withProxies()
                        .with(Upstream.V3_6.shortLogs())
                        .with("--strict-reconfig-check=false");
        return Cluster.start(dir, Upstream.V3_6, settings, MEMBERS, MEMBERS, MEMBERS);
    }

    private static List<Step> steps(Random random) {
        List<Step> steps = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            steps.add(new Step(fault, true));
        }
        for (int i = 0; i < FOLLOWER_FAULTS; i++) {
            steps.add(new Step(Fault.values()[random.nextInt(Fault.values().length)], false));
        }
        Collections.shuffle(steps, random);
        return steps;
    }

    private static void inject(Fault fault, Node victim, Node other, Cluster cluster, Load load)
            throws IOException {
        switch (fault) {
            case KILL -> {
                cluster.kill(victim);
                load.awaitProgress();
                cluster.restart(victim, MEMBERS);
            }
            case KILL_ALL -> cluster.interrupt();
            case PAUSE -> pause(victim, load);
            case ISOLATE -> {
                isolate(cluster, victim);
                load.awaitProgress();
                assertSilent(victim, load, () -> {});
            }
            case WAKE_ISOLATED -> {
                victim.running().signal("STOP");
                isolate(cluster, victim);
                load.awaitProgress();
                assertSilent(victim, load, () -> victim.running().signal("CONT"));
            }
            case CUT_ONE_LINK -> {
                cluster.network().cut(victim, other);
                load.awaitProgress();
            }
            case REPLACE -> {
                cluster.promote(cluster.join(victim.name() + "r", MEMBERS, true));
                load.awaitAllMembers();
                cluster.remove(victim);
            }
        }
    }

    private static void pause(Node victim, Load load) {
        victim.running().signal("STOP");
        load.awaitProgress();
        assertSilent(victim, load, () -> {});
        victim.running().signal("CONT");
    }

    /**
     * Asks a member that has missed writes for a read, while the others go on. This also shows that
     * the fault has an effect.
     */
    private static void assertSilent(Node victim, Load load, Runnable then) {
        long since = load.now();
        load.ask(victim, Request.of(Kind.LIST, ""));
        then.run();
        load.awaitProgress();
        assertThat(answers(load, victim, since)).as("answers without a quorum").isEmpty();
    }

    private static List<History.Operation> answers(Load load, Node node, long since) {
        return load.answeredSince(since).stream()
                .filter(op -> op.member().equals(node.name()))
                .toList();
    }

    private static void isolate(Cluster cluster, Node victim) {
        others(cluster, victim).forEach(other -> cluster.network().cut(victim, other));
    }

    private static List<Node> others(Cluster cluster, Node node) {
        return cluster.nodes().stream().filter(other -> other != node).toList();
    }
}
