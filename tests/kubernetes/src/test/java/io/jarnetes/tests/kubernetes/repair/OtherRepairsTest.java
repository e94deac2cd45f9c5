package io.jarnetes.tests.kubernetes.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.tests.support.CaseTest;
import io.jarnetes.tests.support.Cases;
import io.jarnetes.tests.support.Checkout;
import io.jarnetes.tests.support.JavaCommand;
import io.jarnetes.tests.support.TestPorts;
import io.jarnetes.tests.support.Tools;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays {@code other-repairs.txt}: a challenge must accept more than its own solution. */
@Tag("labs")
class OtherRepairsTest {

    private static final String CASES = "tests/kubernetes/src/test/testdata/other-repairs.txt";
    private static final String FUNCTIONS = "tests/kubernetes/src/test/testdata/other-repairs.sh";

    /** Only {@code timeout} ends a loop of the repair, so it must come before the tools' limit. */
    private static final String SESSION =
            """
            %1$s challenge start %2$s --data-dir data --ephemeral-ports --lang en > /dev/null &&
              cd data && . ./jarnetes.env &&
              LC_ALL=C PORT=%3$d timeout 8m bash -ex ../repair.sh
            """;

    @TempDir Path home;

    record Repair(String challenge, String commands) {}

    static Stream<Named<Repair>> repairs() throws IOException {
        return Cases.of(
                Stream.of(Files.readString(Checkout.path(CASES)).split("\n== ", -1))
                        .skip(1)
                        .map(section -> section.split("\n", 2))
                        .map(parts -> repair(parts[0], parts[1])));
    }

    private static Named<Repair> repair(String name, String commands) {
        String challenge = name.substring(0, name.indexOf(':'));
        return Named.of(name, new Repair(challenge, commands));
    }

    @CaseTest
    @MethodSource("repairs")
    void solvesItsChallenge(Repair repair) throws IOException {
        Files.writeString(
                home.resolve("repair.sh"),
                Files.readString(Checkout.path(FUNCTIONS))
                        + repair.commands()
                        + "\njarnetes challenge check --wait 5m\n");
        String jarnetes =
                JavaCommand.ofJar(List.of()).stream()
                        .map(Shell::quoted)
                        .collect(Collectors.joining(" "));
        String enter = "cd " + Shell.quoted(home.toString()) + " || exit\n";
        Tools tools = Tools.ofEnv(Tools.PATIENT_ETCDCTL).patient();
        try {
            Tools.Result result =
                    tools.run(
                            enter
                                    + SESSION.formatted(
                                            jarnetes,
                                            repair.challenge(),
                                            TestPorts.take(1).getFirst()));
            Path log = home.resolve("data/logs/up.log");
            assertThat(result.status())
                    .as("%s%n%s", result.output(), Files.exists(log) ? Files.readString(log) : "")
                    .isZero();
        } finally {
            var _ = tools.run(enter + jarnetes + " challenge stop --data-dir data");
        }
    }
}
