package io.jarnetes.launcher.up;

import io.jarnetes.launcher.directory.DataDirectory;
import io.jarnetes.launcher.text.CommandName;
import io.jarnetes.launcher.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import java.nio.file.Path;
import java.util.Locale;

/** What {@code up} prints when everything is ready: what to do next, from any folder. */
public final class ReadyText {

    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";

    private ReadyText() {}

    /**
     * @param dir the data directory, absolute
     * @param console a whole line, or nothing
     * @param highlighted whether to print the commands in bold
     */
    public static String of(
            Path dir,
            String console,
            boolean detached,
            boolean highlighted,
            ShellSyntax syntax,
            CommandName name) {
        String text =
                """
                In %s shell:

                  <%s>
                  <kubectl get nodes>
                  <%s etcdctl get /registry --prefix --keys-only>

                %s stops everything; the next start brings it back as it was.
                %sLogs:        %s
                Start over:  stop, then %s
                """;
        return text.replace("<", highlighted ? BOLD : "")
                .replace(">", highlighted ? PLAIN : "")
                .formatted(
                        detached ? "any" : "another",
                        setVariables(dir, syntax, name),
                        name.fromAnyFolder(syntax),
                        detached ? stopCommand(dir, syntax, name) : "Ctrl-C",
                        console,
                        syntax.quoted(DataDirectory.logs(dir)),
                        syntax.remove(dir));
    }

    private static String stopCommand(Path dir, ShellSyntax syntax, CommandName name) {
        return "`%s`"
                .formatted(
                        (name.text() + " stop " + syntax.line(DataDirectory.naming(dir))).strip());
    }

    private static String setVariables(Path dir, ShellSyntax syntax, CommandName name) {
        if (syntax.shell() == UserShell.SH) {
            return ". " + syntax.quoted(DataDirectory.envFile(dir));
        }
        String shell = syntax.shell().name().toLowerCase(Locale.ROOT);
        return syntax.evaluate(
                "%s env --shell %s --data-dir %s"
                        .formatted(name.fromAnyFolder(syntax), shell, syntax.quoted(dir)));
    }
}
