package io.jarnetes.launcher.cli;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.files.CurrentChallenge;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.StateFile;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.EnvFile;
import io.jarnetes.os.Platform;
import io.jarnetes.os.UserShell;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * {@code jarnetes env}: prints the export lines of the control plane that runs on a data directory.
 */
public final class EnvCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage: jarnetes env [--data-dir DIR] [--wait SECONDS] [--shell SHELL] [--allow-unready]

            Prints the variables that kubectl and etcdctl need. To set them:

              sh:          eval "$(jarnetes env)"
              fish:        jarnetes env | source
              powershell:  jarnetes env | Invoke-Expression
              cmd:         jarnetes env > env.cmd && env.cmd
            """;

    private static final long LOOK_NANOS = 20_000_000;

    private final Flag<String> dataDir =
            flags.dataDir("The directory given to `up`, or jarnetes-challenges.");
    private final Flag<Double> wait =
            flags.seconds("wait", 0, "Seconds to wait for a control plane that starts.");
    private final Flag<String> shell =
            flags.string(
                    "shell",
                    "",
                    "sh, fish, powershell or cmd; by default, the one that calls this.");
    private final Flag<Boolean> allowUnready =
            flags.bool(
                    "allow-unready",
                    false,
                    "Print the variables even if the control plane isn't ready, so that you can repair it.");

    public EnvCommand() {
        super("env", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        Path dir = OwnFlags.directory(dataDir);
        UserShell wanted = shell();
        CurrentChallenge current = new CurrentChallenge(dir);
        if (current.dir().isPresent()) {
            invocation.out().print(current.script(wanted));
            return 0;
        }
        long end = System.nanoTime() + (long) (wait.get() * 1e9);
        Optional<String> text = variables(dir);
        while (text.isEmpty() && System.nanoTime() < end && !invocation.stop().isDone()) {
            LockSupport.parkNanos(LOOK_NANOS);
            text = variables(dir);
        }
        if (text.isEmpty()) {
            throw new UserException(notReady(dir));
        }
        invocation.out().print(translated(text.get(), dir, wanted));
        return 0;
    }

    private UserShell shell() {
        if (!shell.changed()) {
            return Platform.current().shell();
        }
        return UserShell.named(shell.get())
                .orElseThrow(() ->
                        new UserException(
                                "--shell %s: must be sh, fish, powershell or cmd"
                                        .formatted(shell.get())));
    }

    /**
     * @param text of the directory's {@code jarnetes.env}
     */
    static String translated(String text, Path dir, UserShell shell) {
        if (shell == UserShell.SH) {
            return text;
        }
        return new ShellSyntax(shell).exports(EnvFile.variables(text, dir))
                + ChallengePolicy.orUsual(dir).shellLines(shell);
    }

    private String notReady(Path dir) {
        if (!DirectoryLock.isHeld(dir)) {
            return ChallengePolicy.orUsual(dir).nothingRuns(dir);
        }
        return "the control plane on %s isn't ready yet; %s%s"
                .formatted(
                        dir,
                        wait.get() > 0
                                ? "time ran out, but it goes on starting: try a longer --wait"
                                : "--wait 60 waits for it",
                        allowUnready.get() ? "" : ". To repair it, use --allow-unready");
    }

    private Optional<String> variables(Path dir) {
        return StateFile.live(dir)
                .filter(state ->
                        allowUnready.get() ? state.access().isOpen() : state.phase().wasReady())
                .map(state -> state.access().variables());
    }
}
