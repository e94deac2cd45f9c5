package io.jarnetes.tests.kubernetes.histories;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.kubernetes.histories.Action.Request;
import io.jarnetes.tests.kubernetes.histories.Action.Wait;
import io.jarnetes.tests.kubernetes.histories.Journal.Change;
import io.jarnetes.tests.support.Seeds;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Whatever users do, our controllers and scheduler come to rest, and have missed nothing.
 *
 * <p>It plays random requests with a clock that only the test moves. Once all have settled, no
 * queue may work, no object may change, even after a restart, and no PV or PVC may have been taken
 * from its user. A seed takes one or two seconds, and a failure prints its history.
 */
@Tag("slow")
class HistoriesTest {

    /** No timer is longer than the last two, and a timer may set another without writing. */
    private static final List<Duration> LEAPS =
            Stream.of(1, 15, 60, 660, 660).map(Duration::ofSeconds).toList();

    /** Less than the period of any regular check, and than the backoff after all leaps. */
    private static final Duration MOMENT = Duration.ofMillis(50);

    @TestFactory
    Stream<DynamicTest> aSettledClusterStaysAsItIs(@TempDir Path dir)
            throws IOException, FlagException {
        OurCluster cluster = new OurCluster(dir);
        return Seeds.of(
                        6,
                        seed -> {
                            History history = History.of(seed);
                            try {
                                check(cluster, history);
                            } catch (AssertionError e) {
                                cluster.recover();
                                throw new AssertionError(e.getMessage() + "\nin " + history, e);
                            }
                        })
                .onClose(cluster::close);
    }

    private static void check(OurCluster cluster, History history) {
        cluster.reset();
        Set<String> unprotected = new HashSet<>();
        for (Action action : history.actions()) {
            switch (action) {
                case Request request -> {
                    // A controller may replace the object while the request is on its way.
                    unprotected.addAll(VolumeInvariants.exposedBy(request, cluster.journal()));
                    var _ = cluster.send(request);
                    unprotected.addAll(VolumeInvariants.exposedBy(request, cluster.journal()));
                }
                case Wait wait -> cluster.pass(wait.time());
            }
        }
        List<Change> changes = cluster.runOut(LEAPS);
        assertThat(cluster.workingWithin(MOMENT)).as("queues that work at rest").isEmpty();
        VolumeInvariants.checkBindings(cluster.journal().objects().values());
        VolumeInvariants.checkProtection(changes, unprotected);

        cluster.restart();
        assertThat(cluster.runOut(LEAPS.subList(0, 3))).as("changes after a restart").isEmpty();
    }
}
