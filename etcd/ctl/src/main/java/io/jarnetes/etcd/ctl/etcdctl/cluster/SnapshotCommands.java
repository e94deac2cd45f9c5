package io.jarnetes.etcd.ctl.etcdctl.cluster;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.etcd.access.client.Bytes;
import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.ExitException;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;
import io.jarnetes.etcd.ctl.etcdctl.session.UpVariables;
import io.jarnetes.etcd.ctl.etcdutl.SnapshotFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** {@code etcdctl snapshot ...}; the subcommands for files use etcdutl's code with 3.5's output. */
public final class SnapshotCommands {
    private static final String EXAMPLES =
            """
              # Save snapshot to a given file
              etcdctl snapshot save /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address and save it to file
              etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address with certificates
              etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/etcd/ca.crt \
            --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key snapshot save \
            /backup/etcd-snapshot.db
             \s
              # Get snapshot with certain user and password
              etcdctl --user=root --password=password123 snapshot save /backup/etcd-snapshot.db
             \s
              # Get snapshot from given address with timeout
              etcdctl --endpoints=https://127.0.0.1:2379 --dial-timeout=20s snapshot save \
            /backup/etcd-snapshot.db
             \s
              # Save snapshot with desirable time format
              etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db\
            """;

    private SnapshotCommands() {}

    public static Command group(Tool tool) {
        Command group =
                new Command("snapshot <subcommand>", "Manages etcd node snapshots")
                        .groupDeclaredBy(command -> new Session(tool, command))
                        .examples(tool.at37() ? EXAMPLES : "")
                        .add(
                                new Command(
                                                "save <filename>",
                                                "Stores an etcd node backend snapshot to a given file")
                                        .declaredBy(command -> save(tool, command)));
        // 3.6 has moved these commands to etcdutl. Tutorials still use them, but an exam doesn't.
        boolean hidden = !tool.at35();
        if (hidden && Boolean.parseBoolean(tool.env().get("JARNETES_ETCDCTL_STRICT"))) {
            return group;
        }
        return group.add(
                        new Command(
                                        "restore <filename> [options]",
                                        "Restores an etcd member snapshot to an etcd directory")
                                .hidden(hidden)
                                .declaredBy(command -> restore(tool, command)))
                .add(
                        new Command(
                                        "status <filename>",
                                        "[deprecated] Gets backend snapshot status of a given file")
                                .hidden(hidden)
                                .declaredBy(command -> status(tool, command)));
    }

    private static void save(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            if (args.size() != 1) {
                throw Session.badArguments(
                        "snapshot save expects one argument" + (tool.at35() ? "" : " <filename>"));
            }
            String endpoint =
                    UpVariables.areSet(tool) ? BestMember.of(session) : onlyEndpoint(session);
            Deadline deadline =
                    session.globals().commandTimeout.changed()
                            ? session.deadline()
                            : Deadline.NEVER;
            String version =
                    new SnapshotSave(session, endpoint, Path.of(Bytes.text(args.getFirst())))
                            .run(deadline);
            tool.out().println("Snapshot saved at " + args.getFirst());
            if (!version.isEmpty() && !tool.at35()) {
                tool.out().println("Server version " + version);
            }
        });
    }

    private static String onlyEndpoint(Session session) {
        List<String> endpoints = session.config().endpoints();
        if (endpoints.size() != 1) {
            throw new ExitException(
                    ExitException.INTERRUPTED,
                    "snapshot must be requested to one selected node, not multiple ["
                            + String.join(" ", endpoints)
                            + "]");
        }
        return endpoints.getFirst();
    }

    private static void moved(Tool tool, String command) {
        tool.err().println("Deprecated: Use `etcdutl snapshot " + command + "` instead.");
        tool.err().println();
    }

    private static void status(Tool tool, Command command) {
        Session session = new Session(tool, command);
        command.does(args -> {
            moved(tool, "status");
            SnapshotFiles.status(
                    args.stream().map(Bytes::text).toList(),
                    session.globals().writeOut.get(),
                    tool.out());
        });
    }

    private static void restore(Tool tool, Command command) {
        new Session(tool, command);
        Flags flags = command.flags();
        SnapshotFiles.Restore restore = SnapshotFiles.restore(flags);
        command.does(args -> {
            moved(tool, "restore");
            restore.run(
                    new Invocation(
                            List.of(), Map.of(), tool.out(), tool.err(), tool.stop().asked()),
                    args.stream().map(Bytes::text).toList());
        });
    }
}
