package io.jarnetes.etcd.client.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.client.grpc.Health.Due;
import io.jarnetes.etcd.client.grpc.Health.Grade;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HealthTest {
    private static final long MINUTE = 60_000;

    private final Health health = new Health();

    /** Sends probes as {@link Prober} does. Returns what was due, and after how many ms. */
    private Map<Due, Long> silentFor(long millis, boolean anyIsHealthy) {
        Map<Due, Long> due = new LinkedHashMap<>();
        for (long at = Health.TICK_MILLIS; at <= millis; at += Health.TICK_MILLIS) {
            due.put(health.tick(anyIsHealthy), at);
            if (health.isProbeDue()) {
                health.probeSent();
            }
        }
        due.remove(Due.NOTHING);
        return due;
    }

    private void answersAtOnce() {
        health.probeSent();
        health.probeEnded(true);
    }

    @Test
    void aMemberThatFailsJustAfterAProbeLosesEverythingWithinThePromisedFiveSeconds() {
        answersAtOnce();

        assertThat(silentFor(MINUTE, true))
                .isEqualTo(Map.of(Due.MOVE_REPEATABLE_CALLS, 2_000L, Due.CLOSE, 3_500L));
    }

    @Test
    void aSilentMemberFallsBehindTheHealthyOnesAndThenBehindTheSlowOnes() {
        answersAtOnce();
        silentFor(1_500, true);
        assertThat(health.grade()).isEqualTo(Grade.HEALTHY);
        silentFor(250, true);
        assertThat(health.grade()).isEqualTo(Grade.SLOW);
        silentFor(3_250, true);
        assertThat(health.grade()).isEqualTo(Grade.UNPROVEN);
    }

    @Test
    void withoutAQuorumNothingIsGivenUpAndTheWaitBeginsWhenItIsBack() {
        answersAtOnce();

        assertThat(silentFor(MINUTE, false)).isEmpty();
        assertThat(silentFor(MINUTE, true)).containsEntry(Due.CLOSE, 2_000L);
    }

    @Test
    void aMemberThatStillAnswersRequestsKeepsItsCalls() {
        answersAtOnce();
        for (int i = 0; i < 100; i++) {
            health.answered();
            assertThat(silentFor(250, true)).isEmpty();
        }
        assertThat(health.grade()).isEqualTo(Grade.UNPROVEN);
    }

    @Test
    void onlyAPromptAnswerMakesAMemberHealthyAgain() {
        silentFor(2_000, false);
        health.probeEnded(true);
        assertThat(health.grade()).isEqualTo(Grade.SLOW);
        assertThat(health.isProbeDue()).isTrue();

        answersAtOnce();
        assertThat(health.grade()).isEqualTo(Grade.HEALTHY);
    }

    /** A learner does that. */
    @Test
    void aMemberThatRefusesProbesIsAskedOnceASecondAndKeepsItsConnection() {
        int probes = 0;
        for (long at = 0; at < MINUTE; at += Health.TICK_MILLIS) {
            assertThat(health.tick(true)).isEqualTo(Due.NOTHING);
            if (health.isProbeDue()) {
                probes++;
                health.probeSent();
                health.probeEnded(false);
            }
            assertThat(health.grade()).isEqualTo(Grade.UNPROVEN);
        }
        assertThat(probes).isEqualTo(60);
    }

    @Test
    void callsWaitForAFirstProbeOnlyUntilItIsLate() {
        assertThat(health.grade()).isEqualTo(Grade.UNPROVEN);
        health.probeSent();
        assertThat(health.grade()).isEqualTo(Grade.UNDECIDED);
        silentFor(750, false);
        assertThat(health.grade()).isEqualTo(Grade.UNPROVEN);
    }

    @Test
    void writesFromBeforeAnElectionAreGivenUpASecondAfterIt() {
        assertThat(health.firstStreamToKeep(2, 3)).isZero();
        silentFor(1_000, false);
        assertThat(health.firstStreamToKeep(2, 7)).isZero();
        assertThat(health.firstStreamToKeep(3, 11)).isZero();
        silentFor(750, false);
        assertThat(health.firstStreamToKeep(3, 13)).isZero();
        silentFor(250, false);
        assertThat(health.firstStreamToKeep(3, 15)).isEqualTo(11);
        assertThat(health.firstStreamToKeep(3, 19)).isZero();
    }
}
