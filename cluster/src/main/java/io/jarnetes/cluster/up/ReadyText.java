package io.jarnetes.cluster.up;

import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.os.UserShell;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;

/**
 * The next steps that {@code up} prints for a ready or a broken cluster. They work from any folder.
 */
public final class ReadyText {

    private static final String BOLD = "\u001b[1m";
    private static final String PLAIN = "\u001b[0m";
    private static final Command ENV = Command.jarnetes("env");

    private ReadyText() {}

    /**
     * @param options of the start, with an absolute data directory
     * @param console a whole line, or nothing
     * @param highlighted whether to print the commands in bold
     */
    public static String of(
            ClusterSpec options,
            String console,
            boolean highlighted,
            ShellSyntax syntax,
            CommandName name) {
        Path dir = options.dataDir();
        boolean detached = options.host() == Host.DETACHED;
        Command listKeys =
                Command.etcdctl(
                        "get",
                        ExtraArgs.etcdPrefix(options.components()),
                        "--prefix",
                        "--keys-only");
        String text =
                """
                In %s shell:

                  <%s>
                  <kubectl get nodes>
                  <%s>

                %s stops everything; %s.
                %sLogs:        %s
                Components:  see %s%s
                Start over:  stop, then delete all data and snapshots: %s
                """;
        return text.replace("<", highlighted ? BOLD : "")
                .replace(">", highlighted ? PLAIN : "")
                .formatted(
                        detached ? "any" : "another",
                        setVariables(dir, syntax, name),
                        Prompt.inAnyFolder(dir, name, syntax).line(listKeys),
                        detached ? command("stop", dir, syntax, name) : "Ctrl-C",
                        options.temporary()
                                ? "its data is deleted then"
                                : "the next start brings it back as it was",
                        console,
                        syntax.quoted(DataDirectory.logs(dir)),
                        command("status", dir, syntax, name),
                        Manifests.of(dir).isPresent()
                                ? ""
                                : "; they are Pods in kube-system only with --static-pods",
                        syntax.remove(dir));
    }

    public static String notReady(
            ClusterSpec options,
            Stall causes,
            String console,
            ShellSyntax syntax,
            CommandName name) {
        Path dir = options.dataDir();
        boolean inLab = options.host() == Host.LAB;
        String connect = "";
        if (inLab) {
            connect = "To open a shell for these commands:\n  docker compose run --rm tools\n";
        } else if (!causes.connects()) {
            connect =
                    "To connect kubectl and etcdctl:\n  %s\n"
                            .formatted(env(ENV.with("--allow-unready"), dir, syntax, name));
        }
        return """

        The cluster can't become ready:
        %s

        %s%sIt keeps running, and becomes ready after the repair. %s stops it.
        """
                .formatted(
                        name.in(causes.text()),
                        connect,
                        inLab ? "" : console,
                        options.host() == Host.DETACHED
                                ? command("stop", dir, syntax, name)
                                : "Ctrl-C");
    }

    /**
     * The line for the end of the start; empty without a console.
     *
     * @param terminal any other output may end up in a log, so it doesn't get the token
     */
    public static String consoleLine(Path dir, boolean terminal) {
        Path file = DataDirectory.consoleAddress(dir);
        String address;
        try {
            address = Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
        String hint =
                "http://127.0.0.1:%d; open the address with its token: %s"
                        .formatted(
                                URI.create(address).getPort(), ShellSyntax.current().print(file));
        return "Console:     " + (terminal ? address : hint) + "\n";
    }

    private static String command(String verb, Path dir, ShellSyntax syntax, CommandName name) {
        return "`" + new Prompt(name, DataDirectory.naming(dir), () -> syntax).jarnetes(verb) + "`";
    }

    /** The command that connects a shell. */
    public static String setVariables(Path dir, ShellSyntax syntax, CommandName name) {
        return syntax.shell() == UserShell.SH
                ? ". " + syntax.quoted(DataDirectory.envFile(dir))
                : env(ENV, dir, syntax, name);
    }

    private static String env(Command env, Path dir, ShellSyntax syntax, CommandName name) {
        String shell = syntax.shell().name().toLowerCase(Locale.ROOT);
        return syntax.evaluate(
                Prompt.inAnyFolder(dir, name, syntax).line(env.with("--shell", shell)));
    }
}
