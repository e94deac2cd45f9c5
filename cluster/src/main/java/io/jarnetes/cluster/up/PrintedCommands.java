package io.jarnetes.cluster.up;

import io.jarnetes.base.Failure;
import io.jarnetes.cluster.components.CommandLines;
import io.jarnetes.cluster.components.ComponentRules;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.manifests.Manifest;
import io.jarnetes.cluster.manifests.ManifestWriter;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.staticpods.ManifestRules;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.workers.WorkerRules;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.node.ControlPlaneNode;
import io.jarnetes.os.Platform;
import io.jarnetes.pki.Profiles;
import java.util.ArrayList;
import java.util.List;

/**
 * The output of {@code up --print-commands}: the command lines that start the same control plane as
 * separate processes. Printing them neither writes nor starts anything.
 *
 * @param commands for standard output, which scripts split into lines and words
 * @param notes name the flags that only our programs have. They are for standard error, and are
 *     comments, so that a shell accepts all that is copied from a terminal
 */
public record PrintedCommands(List<String> commands, List<String> notes) {

    /**
     * One command line for each component, in the order in which they depend on each other. If
     * their certificates don't exist yet, or don't fit the addresses, the command that corrects
     * this comes first.
     */
    public static PrintedCommands of(
            ClusterSpec options, Policy policy, Remembered remembered, CommandName command) {
        ComponentRules.check(options);
        WorkerRules.check(options, remembered, WorkerAdvice.LAB);
        if (!options.workers().equals(remembered.workers())) {
            throw new UserException(
                    "--print-commands: only a start writes the files for real workers; run `jarnetes up` with these flags once, then print the commands");
        }
        Ports ports = Ports.plan(options, remembered.ports());
        String identity =
                remembered.identity().isEmpty()
                        ? Remembered.newIdentity(Platform.current().hostName())
                        : remembered.identity();

        CommandLines lines = new CommandLines(options, ports, identity);
        List<String> printed = new ArrayList<>();
        Credentials credentials = new Credentials(lines);
        if (!remembered.exists()) {
            printed.add(
                    line(command, "pki", pki(credentials, lines, "init", "--out=" + lines.pki())));
        } else if (!credentials.lackingNames().isEmpty()
                || credentials.pointsElsewhere(Profiles.admin())) {
            printed.add(
                    line(command, "pki", pki(credentials, lines, "renew", lines.pki().toString())));
        }
        List<String> notes = new ArrayList<>();
        List<CommandLines.Line> all =
                Manifests.of(options.dataDir())
                        .map(manifests -> edited(manifests, lines, policy, notes))
                        .orElseGet(lines::all);
        for (CommandLines.Line line : all) {
            printed.add(line(command, line.program(), line.args()));
            for (String flag : line.ownFlags()) {
                notes.add("# only in Jarnetes: " + line.program() + " " + flag);
            }
        }
        if (options.workers().containers() > 0) {
            notes.add("# only `up` creates the workers' containers and network");
        }
        return new PrintedCommands(printed, notes);
    }

    private static List<String> pki(Credentials credentials, CommandLines lines, String... first) {
        List<String> args = new ArrayList<>(List.of(first));
        args.add("--server=" + lines.apiserverUrl());
        args.add("--nodes=" + String.join(",", credentials.nodes()));
        if (!credentials.hosts().isEmpty()) {
            args.add("--san=" + String.join(",", credentials.hosts()));
        }
        return args;
    }

    /** The command lines with the user's edits of the manifests applied. */
    private static List<CommandLines.Line> edited(
            Manifests manifests, CommandLines lines, Policy policy, List<String> notes) {
        ManifestWriter writer = new ManifestWriter(manifests);
        List<CommandLines.Line> edited = new ArrayList<>();
        for (CommandLines.Line line : lines.all()) {
            if (line.program().equals(ControlPlaneNode.NAME)) {
                notes.add("# only `up` runs the node controlplane and its mirror Pods");
            } else if (!line.hasManifest()) {
                edited.add(line);
            } else {
                try {
                    Manifest manifest =
                            writer.preview(line.component(), line.program(), line.args());
                    writer.describeOverrides(manifest, line.program(), line.args())
                            .ifPresent(text -> notes.add("# " + text));
                    ManifestRules.refusal(manifests, manifest, line.program(), lines, policy)
                            .map(Failure::text)
                            .ifPresentOrElse(
                                    why -> notes.add("# left out: " + why),
                                    () -> edited.add(line.with(manifests.args(manifest))));
                } catch (UserException e) {
                    notes.add("# left out: " + e.getMessage());
                }
            }
        }
        return edited;
    }

    private static String line(CommandName command, String program, List<String> args) {
        return command.text() + " " + program + " " + ShellSyntax.current().line(args);
    }
}
