package io.jarnetes.launcher.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.output.Suggestion;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.TextEncoding;
import io.jarnetes.launcher.Commands;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Which program a command line calls and under which name, and how typing mistakes are reported.
 */
class CommandLineTest {

    private static CommandLine line(String... words) {
        return CommandLine.of(List.of(words));
    }

    @Test
    void flagsWithoutACommandAreForUp() {
        assertThat(line("--nodes", "5")).isEqualTo(new CommandLine("up", List.of("--nodes", "5")));
        assertThat(line("-v=4")).isEqualTo(new CommandLine("up", List.of("-v=4")));
        assertThat(line("etcd", "--name", "a"))
                .isEqualTo(new CommandLine("etcd", List.of("--name", "a")));
        assertThat(line("--version").program()).isEqualTo("version");
    }

    @Test
    void onlyServersAreWorthATraining() {
        assertThat(List.of(line("--nodes=1"), line("etcd"), line("kube-scheduler")))
                .allMatch(CommandLine::startsServer);
        assertThat(List.of(line("etcdctl"), line("etcd", "--version"), line("help", "up")))
                .noneMatch(CommandLine::startsServer);
    }

    @Test
    void everyKindOfHelpIsPrinted() throws Exception {
        for (String word : List.of("-h", "-help", "--help", "help")) {
            assertThat(line(word).program()).isEqualTo("help");
            assertThat(line(word, "up")).isEqualTo(new CommandLine("up", List.of("--help")));
        }
        assertThat(line("help", "pki", "init").args()).containsExactly("init", "--help");
        for (String name : Programs.own().keySet()) {
            for (String word : List.of("-h", "-help", "--help")) {
                Commands.Result help = Commands.run(line(name).find(), word);
                assertThat(help.status()).isZero();
                assertThat(help.output()).startsWith("Usage:").contains("jarnetes " + name);
            }
        }
        Commands.Result node = Commands.run(line("node").find(), "--help");
        assertThat(node.output()).startsWith("Usage: jarnetes node");
        assertThat(Commands.run(new PkiCommand(), "init", "-h").output())
                .startsWith("Usage: jarnetes pki init --out DIR")
                .contains("--algorithm")
                .doesNotContain("--new-keys", "inspect");
    }

    @Test
    void theHelpNamesEveryProgram() {
        Programs.all().keySet().forEach(name -> assertThat(Help.text()).contains(" " + name));
        assertThat(Help.text().lines()).allMatch(line -> line.length() <= 80);
    }

    @Test
    void mistypedCommandsGetASuggestion() {
        assertThatThrownBy(() -> line("upp").find())
                .hasMessage("unknown command \"upp\"; did you mean up?");
        assertThatThrownBy(() -> line("sttaus").find())
                .hasMessage("unknown command \"sttaus\"; did you mean status?");
        assertThatThrownBy(() -> line("kube-apisever").find())
                .hasMessageEndingWith("did you mean kube-apiserver?");
        assertThatThrownBy(() -> line("frobnicate").find())
                .hasMessage("unknown command \"frobnicate\"; `jarnetes --help` lists them");
        assertThatThrownBy(() -> line("down").find()).hasMessageContaining("`jarnetes stop`");
        assertThat(Suggestion.distance("abc", "acb")).isEqualTo(1);
        assertThat(Suggestion.distance("", "abc")).isEqualTo(3);
    }

    @Test
    void messagesNameTheProgramAsItWasCalled() {
        CommandName run = CommandName.of(Map.of("JARNETES_COMMAND", "hack/run"));
        assertThat(
                        run.in(
                                "renew it with `jarnetes pki renew /jarnetes up`; a running"
                                        + " jarnetes ends"))
                .isEqualTo(
                        "renew it with `hack/run pki renew /jarnetes up`; a running jarnetes ends");
        assertThat(run.in(Help.text()))
                .startsWith("jarnetes: a whole")
                .contains("\nUsage: hack/run COMMAND", "`hack/run help COMMAND`")
                .doesNotContain("`jarnetes");
        assertThat(CommandName.of(Map.of()).text()).isEqualTo("jarnetes");
        List<String> args = List.of("up", "--v", "2");
        assertThat(CommandName.of(Map.of(), "my jars/jarnetes.jar up --v 2", args).text())
                .isEqualTo("java -jar 'my jars/jarnetes.jar'");
        assertThat(CommandName.of(Map.of(), "io.jarnetes.Main up --v 2", args).text())
                .isEqualTo("jarnetes");
        assertThat(CommandName.of(Map.of(), "j.jar up ???", List.of("up", "лаб")).text())
                .isEqualTo("java -jar j.jar");
        assertThat(CommandName.of(Map.of(), "jarnetes.jar", List.of()).text())
                .isEqualTo("java -jar jarnetes.jar");
    }

    @Test
    void argumentsThatTheLocaleCannotDecodeAreRefused() {
        assertThat(TextEncoding.readable("/home/jürgen")).isEqualTo("/home/jürgen");
        assertThatThrownBy(() -> TextEncoding.readable("/home/j\ufffd\ufffdrgen"))
                .hasMessage(
                        "\"/home/j??rgen\" has characters beyond ASCII, which Java can't read in"
                                + " the locale of this shell: set LC_ALL=C.UTF-8 and try again");
    }

    @Test
    void aCommandCountsAsARepairInProgress(@TempDir Path data) throws Exception {
        Files.setLastModifiedTime(
                Files.createFile(data.resolve(DirectoryLock.FILE)), FileTime.fromMillis(0));
        Commands.run(new SnapshotCommand(), "list", "--data-dir=" + data);
        assertThat(DirectoryLock.touched(data)).isPositive();
    }
}
