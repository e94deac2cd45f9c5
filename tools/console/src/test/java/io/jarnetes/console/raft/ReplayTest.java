package io.jarnetes.console.raft;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.probe.MemberAction;
import io.jarnetes.base.probe.MemberState;
import io.jarnetes.base.probe.ProbeEvent;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The browser's test checks the same on a real cluster, as a property. */
class ReplayTest {

    private final Recorder recorder = new Recorder();
    private final List<MemberState> now =
            List.of(
                    new MemberState("a", 1, MemberState.Run.RUNNING, false, 0, null),
                    new MemberState("b", 2, MemberState.Run.RUNNING, false, 0, null));

    private void fault(String member, MemberAction action) {
        recorder.accept(new ProbeEvent.Fault(0, member, action));
    }

    private void message(String member, boolean sent, String type) {
        long own = member.equals("a") ? 1 : 2;
        recorder.accept(
                new ProbeEvent.Message(0, member, sent, own, 3 - own, type, 2, 0, 0, false));
    }

    /** Each step's number, whether it is lost, and the members' states. */
    private List<String> replay(long start) {
        Recorder.Page page = recorder.forReplay(start);
        return Replay.steps(now, page.events(), start).stream()
                .map(step ->
                        step.event().seq()
                                + (page.undelivered().contains(step.event().seq()) ? " lost " : " ")
                                + step.members().stream()
                                        .map(one -> one.state() + (one.cut() ? "/cut" : ""))
                                        .collect(Collectors.joining(" ")))
                .toList();
    }

    @Test
    void aLeaderHandsOverAndThenStopsAndThatOutlastsAFlood() {
        fault("a", MemberAction.STOP);
        message("a", true, "MsgTimeoutNow");
        message("b", false, "MsgTimeoutNow");
        message("b", true, "MsgApp");
        fault("a", MemberAction.START);
        message("b", true, "MsgApp");
        message("a", false, "MsgApp");
        List<String> steps =
                List.of(
                        "1 stopping running",
                        "2 stopping running",
                        "4 lost stopped running",
                        "5 running running",
                        "6 running running");
        assertThat(replay(1)).isEqualTo(steps);

        for (int i = 0; i < 2 * Recorder.MAX_EVENTS; i++) {
            recorder.accept(new ProbeEvent.Committed(0, "b", i));
        }
        assertThat(replay(1)).startsWith(steps.toArray(String[]::new)).hasSize(Replay.MAX_STEPS);
        assertThat(replay(1000)).isEmpty();
    }

    @Test
    void whatACutHoldsBackIsNotLost() {
        message("a", true, "MsgApp");
        assertThat(replay(1)).containsExactly("1 lost running running");
        fault("b", MemberAction.CONNECT);
        message("b", false, "MsgApp");
        assertThat(replay(1)).containsExactly("1 running running/cut", "2 running running");
    }
}
