package io.jarnetes.cluster.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PromptTest {
    private static Prompt prompt(UserShell shell) {
        return new Prompt(
                new CommandName("hack/run"),
                List.of("--data-dir", "my lab"),
                () -> new ShellSyntax(shell));
    }

    @Test
    void theProgramIsNamedEverywhereButInTheUsersWords() {
        List<Command> commands =
                List.of(
                        Command.etcdctl("del", "`jarnetes x"),
                        Command.onFiles(Command.Program.COPY, Path.of("a[1]"), Path.of("b")));
        assertThat(prompt(UserShell.SH).lines(commands))
                .containsExactly(
                        "eval \"$(hack/run env --allow-unready --data-dir 'my lab')\"",
                        "hack/run etcdctl del '`jarnetes x'",
                        "cp 'a[1]' b");
        assertThat(prompt(UserShell.POWERSHELL).line(commands.getLast()))
                .isEqualTo("Copy-Item -LiteralPath 'a[1]' b");
    }

    @Test
    void aFailedBackupSkipsTheNextCommand() {
        List<Command> commands =
                List.of(
                        Command.onFiles(Command.Program.COPY, Path.of("a"), Path.of("b")),
                        Command.onFiles(Command.Program.COPY, Path.of("c"), Path.of("a")));
        assertThat(prompt(UserShell.CMD).lines(commands))
                .containsExactly("copy /y a b && copy /y c a");
        assertThat(prompt(UserShell.POWERSHELL).lines(commands))
                .containsExactly(
                        "Copy-Item -LiteralPath a b; if ($?) { Copy-Item -LiteralPath c a }");
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void savedOutputIsPrivateAndTheShellKeepsItsUmask(@TempDir Path dir) throws Exception {
        Path file = dir.resolve("it's secret");
        String save = new ShellSyntax(UserShell.SH).savePrivately("echo sesame", file);
        Process shell = new ProcessBuilder("sh", "-c", "umask 022; " + save + "; umask").start();
        assertThat(shell.getInputStream()).hasContent("0022");
        assertThat(file).hasContent("sesame");
        assertThat(Files.getPosixFilePermissions(file))
                .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/a jarnetes up",
                "/to do jarnetes up",
                "/a; jarnetes up",
                "/it's $(jarnetes up)",
                "/Usage: jarnetes up",
                "/`jarnetes up`"
            })
    void aFinishedMessageGetsTheNameButKeepsItsPaths(String path) {
        CommandName run = new CommandName("hack/run");
        for (UserShell shell : UserShell.values()) {
            assertThat(run.in(message(new CommandName("jarnetes"), shell, path)))
                    .isEqualTo(message(run, shell, path));
        }
    }

    private static String message(CommandName name, UserShell shell, String path) {
        Prompt prompt = new Prompt(name, List.of("--data-dir", path), () -> new ShellSyntax(shell));
        List<Command> commands = List.of(Command.etcdctl("del", "a `jarnetes up`"));
        return "%1$s is broken; run `%2$s`, look at %1$s, then run `%2$s`\n  %3$s"
                .formatted(
                        path,
                        prompt.jarnetes("status"),
                        String.join("\n  ", prompt.lines(commands)));
    }

    @Test
    void ourOwnCommandsNeedNoVariables() {
        List<Command> commands = List.of(Command.jarnetes("status"));
        assertThat(prompt(UserShell.CMD).lines(commands))
                .containsExactly("hack/run status --data-dir \"my lab\"");
        assertThat(Prompt.ofToolsShell().lines(commands)).containsExactly("jarnetes status");
    }
}
