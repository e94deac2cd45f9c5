package io.jarnetes.tests.kubernetes.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.support.Seeds;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * After each request of a history, upstream's controller manager and scheduler reach the state in
 * which ours have settled. Nobody can know when upstream's have settled, so a step that only they
 * take shows as a difference after a later request.
 */
@Tag("kubernetes")
class HistoryComparisonTest {

    /** Enough for Pods to end, for a namespace to be emptied, and for the binder's next round. */
    private static final List<Duration> LEAPS = Stream.of(1, 16).map(Duration::ofSeconds).toList();

    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final long POLL_NANOS = 20_000_000;

    /**
     * Upstream's controllers can act on a stale cache, so a history has more than one possible end,
     * however rarely. A real difference shows every time.
     */
    private static final int ATTEMPTS = 3;

    @TestFactory
    Stream<DynamicTest> upstreamReachesTheSameStates(@TempDir Path dir)
            throws IOException, FlagException {
        UpstreamCluster upstream = new UpstreamCluster(dir.resolve("upstream"));
        OurCluster ours = new OurCluster(dir.resolve("ours"));
        return Seeds.of(6, 12, seed -> compare(History.withoutRaces(seed), ours, upstream))
                .onClose(ours::close)
                .onClose(upstream::close);
    }

    private static void compare(History history, OurCluster ours, UpstreamCluster upstream) {
        for (int attempt = 1; ; attempt++) {
            try {
                play(history, ours, upstream);
                return;
            } catch (AssertionError e) {
                System.out.printf(
                        "seed %d, attempt %d: %s%n", history.seed(), attempt, e.getMessage());
                if (attempt == ATTEMPTS) {
                    throw new AssertionError(e.getMessage() + "\nin " + history, e);
                }
            }
        }
    }

    private static void play(History history, OurCluster ours, UpstreamCluster upstream) {
        ours.reset();
        upstream.reset();
        for (int step = 0; step < history.actions().size(); step++) {
            if (history.actions().get(step) instanceof Request request) {
                String what = "step " + (step + 1) + ", " + request;
                assertThat(ours.send(request)).as(what).isEqualTo(upstream.send(request));
                var _ = ours.runOut(LEAPS);
                awaitAgreement(what, summary(ours.journal()), upstream.journal());
            }
        }
    }

    private static void awaitAgreement(String what, List<String> ours, Journal upstream) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        List<String> theirs = summary(upstream);
        while (!theirs.equals(ours)) {
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(
                        "after "
                                + what
                                + only("ours", ours, theirs)
                                + only("upstream", theirs, ours));
            }
            LockSupport.parkNanos(POLL_NANOS);
            if (!upstream.takeChanges().isEmpty()) {
                theirs = summary(upstream);
            }
        }
    }

    private static List<String> summary(Journal journal) {
        return Summary.of(journal.objects().values());
    }

    private static String only(String side, List<String> lines, List<String> others) {
        List<String> rest = new ArrayList<>(lines);
        others.forEach(rest::remove);
        StringBuilder text = new StringBuilder();
        rest.forEach(line -> text.append("\nonly ").append(side).append(": ").append(line));
        return text.toString();
    }
}
