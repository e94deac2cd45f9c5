package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.launcher.Commands;
import io.jarnetes.tests.support.TestPorts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Calls of {@code jarnetes registry} that can't succeed fail at once with a reason. */
class RegistryRefusalTest {

    @TempDir Path dir;

    private void refused(String message, String... words) {
        assertThatThrownBy(() -> Commands.run(new RegistryCommand(), words))
                .isInstanceOf(UserException.class)
                .hasMessage(message);
    }

    @Test
    void nothingRuns() {
        refused(
                "no control plane is ready on %s; start one with `jarnetes up --data-dir %s`, or name another etcd with --endpoints"
                        .formatted(dir, dir),
                "ls",
                "--data-dir=" + dir);
    }

    @Test
    void noEtcdAnswers() throws Exception {
        String endpoint = "http://127.0.0.1:" + TestPorts.take(1).getFirst();
        assertThatThrownBy(() ->
                        Commands.run(
                                new RegistryCommand(),
                                "ls",
                                "--endpoints=" + endpoint,
                                "--command-timeout=200ms"))
                .hasMessageMatching(
                        "no etcd answers at "
                                + endpoint
                                + " \\(.*\\): check that it is running, and that --endpoints,"
                                + " --cacert, --cert and --key are right; if it is only slow, raise --command-timeout");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "gte x | unknown command \"gte\"; did you mean get?",
                "get | `registry get` needs an object, such as deployments/default/web",
                "ls a b | `registry ls` takes no argument \"b\"; `jarnetes registry --help` shows"
                        + " its usage",
                "get a -o xml | --output xml: must be text, yaml or json",
                "ls --rev 3 | --rev is for `registry get` and `export`; `diff` and `changes` take"
                        + " revisions as arguments",
                "ls --secrets | --secrets is for `registry export`",
                "export | `registry export` needs an object, such as deployments/default/web",
                "changes a.db b.db --snapshot c.db | --snapshot can't be used with two other backups",
                "du --snapshot a.db --endpoints x | --endpoints is for a running etcd, and can't be"
                        + " used with --snapshot"
            })
    void invalidArguments(String words, String message) {
        refused(message, words.split(" "));
    }
}
