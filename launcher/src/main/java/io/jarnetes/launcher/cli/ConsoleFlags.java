package io.jarnetes.launcher.cli;

import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.probe.Problem;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.Symptoms;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.directory.RepairFile;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.inspect.snapshot.DataSources;
import io.jarnetes.launcher.cli.UpConsole.Choice;
import io.jarnetes.launcher.cli.UpConsole.Mode;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.live.LiveFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The flags of {@code up} for its console. */
public final class ConsoleFlags {
    static final int USUAL_PORT = 7380;

    private final Flag<String> mode;
    private final Flag<Integer> port;

    public ConsoleFlags(OwnFlags flags) {
        mode =
                flags.string(
                        "console",
                        "on",
                        "The web console: on, read-only or off. With --temporary it is off unless you ask for it.");
        port =
                flags.port(
                        "console-port",
                        USUAL_PORT,
                        "The console's port on 127.0.0.1. Without this flag, a free one is used if the usual one is taken.");
    }

    /** Null for a temporary control plane without a console, which then opens no further port. */
    public @Nullable UpConsole console(
            boolean temporary, boolean ephemeral, boolean inLab, Map<String, String> env) {
        Mode chosen =
                switch (mode.get()) {
                    case "on" ->
                            temporary && !mode.changed() && !port.changed() ? Mode.OFF : Mode.ON;
                    case "read-only" -> Mode.READ_ONLY;
                    case "off" -> Mode.OFF;
                    default ->
                            throw new UserException(
                                    "--console %s: must be on, read-only or off"
                                            .formatted(mode.get()));
                };
        if (chosen == Mode.OFF && port.changed()) {
            throw new UserException("--console-port has no use with --console=off");
        }
        Choice choice =
                new Choice(chosen, ephemeral && !port.changed() ? 0 : port.get(), port.changed());
        DataSources copies = new DataSources(env);
        return temporary && chosen == Mode.OFF
                ? null
                : new UpConsole(choice, inLab, env, dir -> findings(dir, inLab, env, copies));
    }

    /** The findings, with commands for the shell that the console's reader has. */
    private static List<Problem> findings(
            Path dir, boolean inLab, Map<String, String> env, DataSources copies) {
        // An open console counts as a repair in progress.
        new RepairFile(dir).touch();
        Prompt prompt = inLab ? Prompt.ofToolsShell() : Prompt.of(dir, CommandName.of(env));
        Diagnosis diagnosis =
                LiveFacts.diagnose(dir, ChallengePolicy.orUsual(dir), prompt, false, copies);
        return Symptoms.orFindings(dir, diagnosis).stream()
                .map(each ->
                        new Problem(each.cause(), each.effects(), prompt.lines(each.commands())))
                .toList();
    }
}
