package io.jarnetes.launcher.cli;

import io.jarnetes.base.probe.Problem;
import io.jarnetes.launcher.directory.RepairFile;
import io.jarnetes.launcher.status.Diagnosis;
import io.jarnetes.launcher.text.CommandName;
import io.jarnetes.launcher.text.ShellSyntax;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Hands findings to the console, with commands for the shell that its reader has. */
public final class ConsoleFindings {

    private ConsoleFindings() {}

    public static List<Problem> of(Path dir, boolean inLab, Map<String, String> env) {
        // An open console counts as a repair in progress.
        new RepairFile(dir).touch();
        return Diagnosis.of(dir).findings().stream()
                .map(finding -> inLab ? finding : finding.calling(CommandName.of(env)))
                .map(finding ->
                        new Problem(
                                finding.cause(),
                                finding.effects(),
                                inLab
                                        ? forToolsShell(finding.commands(), dir)
                                        : finding.commands()))
                .toList();
    }

    /** A lab's tools shell knows the data directory, and may have it at another path. */
    private static List<String> forToolsShell(List<String> commands, Path dir) {
        String flag = " --data-dir " + ShellSyntax.current().quoted(dir);
        return commands.stream().map(command -> command.replace(flag, "")).toList();
    }
}
