package io.jarnetes.cluster.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.state.ComponentStatus.State;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.RecordJson;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/**
 * Gives the life cycle events in any order, as threads and kills may, and checks the invariants of
 * its package after each. {@code -Dseed=N} replays one sequence.
 */
class LifecycleTest {

    private static final int SEQUENCES = 300;
    private static final int EVENTS = 80;

    /** The arrows in ARCHITECTURE.md. Any phase can also end, or be left by a new process. */
    private static final Map<Phase, Set<Phase>> ARROWS =
            Map.of(
                    Phase.PREPARING, Set.of(Phase.STARTING),
                    Phase.STARTING, Set.of(Phase.STALLED, Phase.READY, Phase.BROKEN),
                    Phase.STALLED, Set.of(Phase.READY, Phase.BROKEN),
                    Phase.READY, Set.of(Phase.BROKEN),
                    Phase.BROKEN, Set.of(Phase.READY));

    @Test
    void theInvariantsHoldAfterEachEvent() {
        Set<List<Phase>> seen = new HashSet<>();
        Long only = Long.getLong("seed");
        for (long seed :
                only == null ? LongStream.range(0, SEQUENCES).toArray() : new long[] {only}) {
            Random random = new Random(seed);
            ClusterState state = ClusterState.NONE;
            for (int i = 0; i < EVENTS; i++) {
                Event event = event(random, state);
                ClusterState next = Lifecycle.next(state, event);
                try {
                    checkState(next);
                    checkStep(state, event, next);
                } catch (AssertionError e) {
                    throw new AssertionError(
                            "-Dseed=%d: %s after %s".formatted(seed, event, state), e);
                }
                seen.add(List.of(state.phase(), next.phase()));
                state = next;
            }
        }
        if (only == null) {
            ARROWS.forEach((from, targets) ->
                    targets.forEach(to -> assertThat(seen).contains(List.of(from, to))));
        }
    }

    private static void checkState(ClusterState state) {
        Phase phase = state.phase();
        assertThat(state.access().isOpen())
                .isEqualTo(phase != Phase.PREPARING && !phase.hasEnded());
        assertThat(state.access().variables().isEmpty()).isEqualTo(!state.access().isOpen());
        assertThat(phase.hasEnded() && !state.faults().isEmpty()).isFalse();
        if (!phase.hasEnded()) {
            assertThat(state.outcome().error() != null).isEqualTo(phase.needsRepair());
        }
        if (phase.wasReady()) {
            assertThat(phase == Phase.BROKEN).isEqualTo(hasLostItsQuorum(state));
        }
        assertThat(
                        RecordJson.MAPPER.readValue(
                                RecordJson.MAPPER.writeValueAsBytes(state), ClusterState.class))
                .isEqualTo(state);
    }

    private static boolean hasLostItsQuorum(ClusterState state) {
        int margin = 0;
        boolean anyFailed = false;
        for (MemberSlot slot : state.members().slots()) {
            if (slot.role() == MemberSlot.Role.VOTER) {
                boolean failed =
                        state.statuses().stream()
                                .anyMatch(each ->
                                        each.name().equals(slot.name())
                                                && each.state() == State.FAILED);
                margin += failed ? -1 : 1;
                anyFailed |= failed;
            }
        }
        return anyFailed && margin <= 0;
    }

    private static void checkStep(ClusterState before, Event event, ClusterState after) {
        if (event instanceof Event.Began began) {
            assertThat(after.phase()).isEqualTo(Phase.PREPARING);
            assertThat(after.run()).isEqualTo(began.run());
            assertThat(after.members())
                    .isEqualTo(
                            new ClusterState.Members(
                                    before.members().slots(),
                                    before.members().changed(),
                                    List.of()));
            assertThat(after.components()).isEmpty();
            assertThat(after.faults()).isEmpty();
            assertThat(after.outcome()).isEqualTo(ClusterState.Outcome.NONE);
            return;
        }
        if (before.phase() == Phase.STOPPED) {
            assertThat(after).isEqualTo(before);
            return;
        }
        assertThat(after.run()).isEqualTo(before.run());
        if (after.phase() != before.phase() && !after.phase().hasEnded()) {
            assertThat(ARROWS.getOrDefault(before.phase(), Set.of())).contains(after.phase());
        }
        assertThat(after.outcome().errorsFrom()).isLessThanOrEqualTo(before.outcome().errorsFrom());
        assertThat(after.outcome().hasStalled())
                .isEqualTo(before.outcome().hasStalled() || after.phase() == Phase.STALLED);
        if (after.phase().wasReady() != before.phase().wasReady() && !after.phase().hasEnded()) {
            assertThat(after.outcome().announced()).as("announced before it was printed").isFalse();
        }
        switch (event) {
            case Event.Ended ended -> {
                assertThat(after.phase()).isEqualTo(Phase.STOPPED);
                assertThat(after.outcome().error()).isEqualTo(ended.error());
            }
            case Event.StopBegan _ -> assertThat(after.phase()).isEqualTo(Phase.STOPPING);
            case Event.MembersPlaced placed ->
                    assertThat(after.members().slots()).isEqualTo(placed.slots());
            case Event.Observed seen when !after.phase().hasEnded() -> {
                assertThat(after.components()).isEqualTo(seen.components());
                assertThat(after.faults()).isEqualTo(seen.faults());
            }
            default -> assertThat(after.members().slots()).isEqualTo(before.members().slots());
        }
    }

    /** Ends are rare, so that most runs get far. */
    private static Event event(Random random, ClusterState state) {
        int choice = random.nextInt(40);
        if (choice == 0 || (state.phase() == Phase.STOPPED && random.nextBoolean())) {
            return new Event.Began(
                    new ClusterState.Run(
                            new ProcessId(1 + random.nextInt(3), "ns"), choice, 1 << 20));
        }
        if (choice < 3) {
            return choice == 1
                    ? new Event.StopBegan()
                    : new Event.Ended(
                            random.nextBoolean() ? null : failure(random), random.nextInt(99));
        }
        return switch (random.nextInt(8)) {
            case 0 -> new Event.MembersPlaced(slots(random), random.nextBoolean());
            case 1 ->
                    new Event.MembersAdded(
                            List.of(
                                    new MemberAdvice(
                                            "etcd-9",
                                            random.nextBoolean(),
                                            "added",
                                            List.of(
                                                    Command.jarnetes(
                                                            "snapshot",
                                                            "restore",
                                                            "my \"lab\"\n")))));
            case 2 ->
                    new Event.Launched(
                            new ClusterState.Access("export A=1\n", 1 + choice, "secret"));
            case 3 -> new Event.VariablesChanged("export A=" + choice + "\n");
            case 4 -> new Event.Stalled("cause " + choice, random.nextInt(99));
            case 5 -> new Event.BecameReady();
            case 6 -> new Event.Announced();
            default ->
                    new Event.Observed(
                            components(random),
                            random.nextBoolean()
                                    ? Map.of()
                                    : Map.of("etcd-1", Set.of(any(random, Fault.values()))));
        };
    }

    private static List<MemberSlot> slots(Random random) {
        return IntStream.rangeClosed(1, 1 + random.nextInt(5))
                .mapToObj(number ->
                        new MemberSlot(
                                number,
                                1000 + number,
                                2000 + number,
                                random.nextBoolean()
                                        ? MemberSlot.Role.VOTER
                                        : any(random, MemberSlot.Role.values())))
                .toList();
    }

    private static List<ComponentEntry> components(Random random) {
        List<ComponentEntry> all = new ArrayList<>();
        for (String name : List.of("etcd-1", "etcd-2", "etcd-3", "kube-apiserver")) {
            State state = random.nextBoolean() ? State.FAILED : any(random, State.values());
            Instant restart =
                    state == State.WAITING ? Instant.ofEpochMilli(random.nextInt()) : null;
            all.add(
                    new ComponentEntry(
                            new ComponentStatus(name, state, random.nextInt(3), "why", restart),
                            state == State.RUNNING ? null : failure(random)));
        }
        return all;
    }

    private static Failure failure(Random random) {
        return new Failure(any(random, Failure.Kind.values()), "a\tb", "a; b", "c; d");
    }

    private static <T> T any(Random random, T[] values) {
        return values[random.nextInt(values.length)];
    }
}
