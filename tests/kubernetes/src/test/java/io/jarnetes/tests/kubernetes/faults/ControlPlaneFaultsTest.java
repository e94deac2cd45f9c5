package io.jarnetes.tests.kubernetes.faults;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.os.Folders;
import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the three machines of {@code docs/guide/install.md} as network namespaces without a way out,
 * and breaks them while clients work. A seed chooses two or three API servers, the {@link Fault}s
 * and the requests, but not their timing. It needs no root. Each round of faults is healed, and
 * then these must hold:
 *
 * <ul>
 *   <li>Conditional writes and consistent reads through all API servers were {@link Linearizability
 *       linearizable}.
 *   <li>Each {@link Watcher} got every change once and in order, or a 410, and has caught up.
 *   <li>The {@link Workloads} settle with exactly the wanted Pods, and no address, node port or
 *       volume is given out twice.
 *   <li>Our etcdctl has kept the {@link Holders locks and leases} that upstream's has kept.
 *   <li>Requests succeed and components keep their Leases beside one {@link LostMember}.
 * </ul>
 *
 * <p>{@code -Dfaults=1000} sets the number of faults, and {@code -Dseed=N} the seed. {@code
 * -Dprograms=upstream} runs upstream's programs, without the last two checks, and {@code
 * -Dprograms=FILE} another jar of ours. The logs of a failure stay in {@code target/faults}.
 */
@Tag("kubernetes")
final class ControlPlaneFaultsTest {
    /** These take about three minutes on two cores. */
    private static final int FAULTS = 70;

    /** A planted bug ends its run in the first round nearly always. */
    private static final int FAULTS_FOR_A_BUG = 200;

    /** Each wait of a trial has a limit of its own, so this one only has to allow for long runs. */
    @Test
    @Timeout(value = 4, unit = TimeUnit.HOURS)
    void theControlPlaneSurvives() {
        String programs = System.getProperty("programs", Programs.OURS);
        Seeds.run(seed -> {
            Path logs = newFolder();
            trial(logs, seed, Integer.getInteger("faults", FAULTS), programs);
            Folders.delete(logs);
        });
    }

    static Stream<Named<PlantedBug>> bugs() {
        return Cases.of(Stream.of(PlantedBug.values()).map(bug -> Named.of(bug.title(), bug)));
    }

    @CaseTest
    @MethodSource("bugs")
    void aPlantedBugIsFound(PlantedBug bug) throws IOException {
        Path logs = newFolder();
        assertThatThrownBy(() -> trial(logs, 1, FAULTS_FOR_A_BUG, bug.title()))
                .hasMessageContaining(bug.symptom());
        Folders.delete(logs);
    }

    private static Path newFolder() throws IOException {
        Path parent = Files.createDirectories(Path.of("target/faults").toAbsolutePath());
        return Files.createTempDirectory(parent, "trial");
    }

    private static void trial(Path logs, long seed, int faults, String programs)
            throws IOException, InterruptedException {
        Path output = logs.resolve("trial.log");
        // The trial is process 1 of its namespace, so the kernel ends all others with it.
        String unshare = "unshare --map-root-user --net --pid --fork --kill-child --mount-proc";
        List<String> command = new ArrayList<>(List.of(unshare.split(" ")));
        command.addAll(JavaCommand.fromClassPath(Programs.JVM_FLAGS, Trial.class.getName()));
        command.addAll(List.of(logs.toString(), "" + seed, "" + faults, programs));
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        Process trial = builder.redirectOutput(output.toFile()).start();
        try {
            if (trial.waitFor() != 0) {
                throw new AssertionError(
                        "the logs are in %s\n%s".formatted(logs, Files.readString(output)));
            }
        } finally {
            trial.destroyForcibly();
        }
        System.out.println(Files.readAllLines(output).getLast());
    }
}
