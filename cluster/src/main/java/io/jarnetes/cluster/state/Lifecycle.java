package io.jarnetes.cluster.state;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.state.ClusterState.Access;
import io.jarnetes.cluster.state.ClusterState.Members;
import io.jarnetes.cluster.state.ClusterState.Outcome;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The only place that decides a control plane's next state. Events come from many threads, so any
 * of them may arrive late: one that no longer fits the phase changes nothing.
 */
public final class Lifecycle {

    private Lifecycle() {}

    public static ClusterState next(ClusterState state, Event event) {
        if (event instanceof Event.Began began) {
            Members kept =
                    new Members(state.members().slots(), state.members().changed(), List.of());
            return new ClusterState(
                    Phase.PREPARING,
                    began.run(),
                    kept,
                    List.of(),
                    Map.of(),
                    Access.NONE,
                    Outcome.NONE);
        }
        if (!fits(event, state.phase())) {
            return state;
        }
        Members members = members(state.members(), event);
        Event.Observed seen =
                event instanceof Event.Observed now
                        ? now
                        : new Event.Observed(state.components(), state.faults());
        Phase phase = phase(state.phase(), event);
        Outcome outcome = outcome(state.outcome(), event);
        if (phase.wasReady()) {
            Failure lost = lostQuorum(members, seen.components());
            phase = lost == null ? Phase.READY : Phase.BROKEN;
            outcome =
                    new Outcome(
                            lost, outcome.hasStalled(), outcome.announced(), outcome.errorsFrom());
        }
        return new ClusterState(
                phase,
                state.run(),
                members,
                seen.components(),
                phase.hasEnded() ? Map.of() : seen.faults(),
                phase.hasEnded() ? Access.NONE : access(state.access(), event),
                outcome);
    }

    private static boolean fits(Event event, Phase phase) {
        boolean starts = phase == Phase.STARTING || phase == Phase.STALLED;
        return switch (event) {
            case Event.Launched _ -> phase == Phase.PREPARING;
            case Event.Stalled _, Event.BecameReady _ -> starts;
            case Event.VariablesChanged _ -> starts || phase.wasReady();
            case Event.Announced _ -> phase == Phase.STALLED || phase.wasReady();
            case Event.Observed _, Event.MembersAdded _, Event.StopBegan _ -> !phase.hasEnded();
            // A change that etcd commits while it stops counts for the next start.
            case Event.Began _, Event.MembersPlaced _, Event.Ended _ -> phase != Phase.STOPPED;
        };
    }

    private static Phase phase(Phase phase, Event event) {
        return switch (event) {
            case Event.Launched _ -> Phase.STARTING;
            case Event.Stalled _ -> Phase.STALLED;
            case Event.BecameReady _ -> Phase.READY;
            case Event.StopBegan _ -> Phase.STOPPING;
            case Event.Ended _ -> Phase.STOPPED;
            default -> phase;
        };
    }

    private static Members members(Members members, Event event) {
        return switch (event) {
            case Event.MembersPlaced placed ->
                    new Members(placed.slots(), placed.changed(), members.unstarted());
            case Event.MembersAdded added ->
                    new Members(members.slots(), members.changed(), added.unstarted());
            default -> members;
        };
    }

    private static Access access(Access access, Event event) {
        return switch (event) {
            case Event.Launched launched -> launched.access();
            case Event.VariablesChanged changed ->
                    new Access(changed.variables(), access.controlPort(), access.controlSecret());
            default -> access;
        };
    }

    private static Outcome outcome(Outcome last, Event event) {
        return switch (event) {
            case Event.Stalled stalled ->
                    new Outcome(
                            new Failure(Failure.Kind.OTHER, stalled.causes()),
                            true,
                            false,
                            Math.min(last.errorsFrom(), stalled.logBytes()));
            case Event.BecameReady _ ->
                    new Outcome(null, last.hasStalled(), false, last.errorsFrom());
            case Event.Announced _ ->
                    new Outcome(last.error(), last.hasStalled(), true, last.errorsFrom());
            case Event.Ended ended ->
                    new Outcome(
                            ended.error(),
                            last.hasStalled(),
                            false,
                            ended.error() == null
                                    ? last.errorsFrom()
                                    : Math.min(last.errorsFrom(), ended.logBytes()));
            default -> last;
        };
    }

    /** A member's error, if so many voters have failed for good that the rest are no quorum. */
    private static @Nullable Failure lostQuorum(Members members, List<ComponentEntry> components) {
        List<String> voters =
                members.slots().stream()
                        .filter(slot -> slot.role() == MemberSlot.Role.VOTER)
                        .map(MemberSlot::name)
                        .toList();
        List<ComponentStatus> failed =
                components.stream()
                        .map(ComponentEntry::status)
                        .filter(each ->
                                each.state() == ComponentStatus.State.FAILED
                                        && voters.contains(each.name()))
                        .toList();
        return failed.isEmpty() || MemberList.isQuorum(voters.size() - failed.size(), voters.size())
                ? null
                : new Failure(
                        Failure.Kind.OTHER,
                        failed.getFirst().name()
                                + " has failed: "
                                + failed.getFirst().lastReason());
    }
}
