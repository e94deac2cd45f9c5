package io.jarnetes.challenges.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.challenges.goals.Verdict;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GoalWatchTest {

    private long second;
    private int slowdown = 1;
    private int busySeconds;

    /** Each letter is the reason in one second, and {@code +} passes. The text repeats. */
    private GoalWatch watch(String reasons) {
        return new GoalWatch(
                () -> {
                    char reason = reasons.charAt((int) second % reasons.length());
                    return List.of(new Verdict(reason == '+', "goal", String.valueOf(reason)));
                },
                () -> second += busySeconds,
                () -> second++,
                () -> TimeUnit.SECONDS.toNanos(second),
                quiet -> quiet.multipliedBy(slowdown));
    }

    @ParameterizedTest
    @CsvSource({
        "a, false, 2",
        "aabbcc+, true, 6",
        "????+, true, 4",
        "?, false, 5",
        "ab, false, 3",
        "abcdefghijklmnopqrstuvwxyz, false, 21"
    })
    void aFailureCountsWhenNothingNewHappens(String reasons, boolean passes, int seconds) {
        List<Verdict> goals =
                watch(reasons).untilSettled(each -> each.getFirst().reason().equals("?"));
        assertThat(GoalWatch.passes(goals)).isEqualTo(passes);
        assertThat(second).isEqualTo(seconds);
    }

    @Test
    void aWrongRepairGetsAsMuchTimeAsTheSolution() {
        GoalWatch watch = watch("aaaaaaaa+");
        assertThat(watch.untilPassed(() -> false)).allMatch(Verdict::met);
        second++;
        assertThat(watch.untilSettled(_ -> false)).allMatch(Verdict::met);
    }

    @Test
    void silenceDoesNotCountWhileTheClusterWorks() {
        busySeconds = 60;
        assertThat(watch("a".repeat(busySeconds) + "+").untilSettled(_ -> false))
                .allMatch(Verdict::met);
    }

    @Test
    void aBusyMachineGetsMoreTime() {
        slowdown = 3;
        assertThat(watch("aaaaa+").untilSettled(_ -> false)).allMatch(Verdict::met);
    }
}
