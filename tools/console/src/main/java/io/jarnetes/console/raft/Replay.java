package io.jarnetes.console.raft;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.MemberState.Run;
import io.jarnetes.base.probe.ProbeEvent;
import io.jarnetes.console.raft.Recorder.Numbered;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out how the members were at each of the recorded events. */
final class Replay {

    static final int MAX_STEPS = 100;

    private static final Map<MemberAction, Run> RUN_AFTER =
            Map.of(
                    MemberAction.STOP, Run.STOPPED,
                    MemberAction.KILL, Run.KILLED,
                    MemberAction.PAUSE, Run.PAUSED,
                    MemberAction.START, Run.RUNNING,
                    MemberAction.UNPAUSE, Run.RUNNING);

    /**
     * @param state as in the live view, or {@code stopping}
     * @param role null if it wasn't recorded; so is the term
     */
    record Member(
            String name, String state, boolean cut, @Nullable String role, @Nullable Long term) {}

    /**
     * @param members just after the event
     */
    record Step(Numbered event, List<Member> members) {}

    private final String name;
    private final List<Numbered> events;
    private Run run;
    private boolean cut;
    private ProbeEvent.@Nullable RoleChanged role;

    /** Before its first fault, a member was the opposite of what that made it. */
    private Replay(MemberState now, List<Numbered> events) {
        this.name = now.name();
        this.events = events;
        run =
                faults().filter(RUN_AFTER::containsKey)
                        .findFirst()
                        .map(Replay::runBefore)
                        .orElse(now.run());
        cut =
                faults().filter(each -> each == MemberAction.CUT || each == MemberAction.CONNECT)
                        .findFirst()
                        .map(MemberAction.CONNECT::equals)
                        .orElse(now.cut());
    }

    private Stream<MemberAction> faults() {
        return events.stream().flatMap(each -> fault(each.event()).stream());
    }

    private Optional<MemberAction> fault(ProbeEvent event) {
        return event instanceof ProbeEvent.Fault fault && fault.member().equals(name)
                ? Optional.of(fault.action())
                : Optional.empty();
    }

    private static Run runBefore(MemberAction action) {
        return switch (action) {
            case START -> Run.STOPPED;
            case UNPAUSE -> Run.PAUSED;
            default -> Run.RUNNING;
        };
    }

    /**
     * A message is one step, that of its sending.
     *
     * @param events as {@link Recorder#forReplay} gives them
     * @return empty if the first event is no longer kept
     */
    static List<Step> steps(List<MemberState> now, List<Numbered> events, long start) {
        List<Step> steps = new ArrayList<>();
        if (events.stream().noneMatch(each -> each.seq() == start)) {
            return steps;
        }
        List<Replay> members = now.stream().map(member -> new Replay(member, events)).toList();
        for (int i = 0; i < events.size() && steps.size() < MAX_STEPS; i++) {
            int at = i;
            Numbered each = events.get(at);
            members.forEach(member -> member.follow(each.event()));
            boolean arrival = each.event() instanceof ProbeEvent.Message m && !m.sent();
            if (each.seq() >= start && !arrival) {
                steps.add(new Step(each, members.stream().map(one -> one.shownAt(at)).toList()));
            }
        }
        return steps;
    }

    private void follow(ProbeEvent event) {
        if (event instanceof ProbeEvent.RoleChanged changed && changed.member().equals(name)) {
            role = changed;
        }
        fault(event)
                .ifPresent(action -> {
                    run = RUN_AFTER.getOrDefault(action, run);
                    cut = action == MemberAction.CUT || (cut && action != MemberAction.CONNECT);
                    role = action == MemberAction.START ? null : role;
                });
    }

    private Member shownAt(int at) {
        String state = EventJson.word(run);
        if (run != Run.RUNNING && isStillActing(at)) {
            state = run == Run.STOPPED ? "stopping" : "running";
        }
        return role == null
                ? new Member(name, state, cut, null, null)
                : new Member(name, state, cut, EventJson.word(role.role()), role.term());
    }

    /** A leader that stops hands over first, and a pause begins at the member's next tick. */
    private boolean isStillActing(int at) {
        for (int next = at; next < events.size(); next++) {
            ProbeEvent event = events.get(next).event();
            if (event instanceof ProbeEvent.Fault) {
                if (next > at && fault(event).filter(RUN_AFTER::containsKey).isPresent()) {
                    return false;
                }
            } else if (EventJson.member(event).equals(name)) {
                return true;
            }
        }
        return false;
    }
}
