package io.jarnetes.etcd.ctl.etcdctl;

import io.jarnetes.etcd.ctl.command.Command;
import io.jarnetes.etcd.ctl.command.Completion;
import io.jarnetes.etcd.ctl.command.Usage;
import io.jarnetes.etcd.ctl.etcdctl.auth.AuthCommands;
import io.jarnetes.etcd.ctl.etcdctl.auth.RoleCommands;
import io.jarnetes.etcd.ctl.etcdctl.auth.UserCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.CheckCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.DowngradeCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.EndpointCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.MaintenanceCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.MemberCommands;
import io.jarnetes.etcd.ctl.etcdctl.cluster.SnapshotCommands;
import io.jarnetes.etcd.ctl.etcdctl.concurrency.ElectCommand;
import io.jarnetes.etcd.ctl.etcdctl.concurrency.LeaseCommands;
import io.jarnetes.etcd.ctl.etcdctl.concurrency.LockCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.DelCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.GetCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.MirrorCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.PutCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.TxnCommand;
import io.jarnetes.etcd.ctl.etcdctl.keys.WatchCommand;
import io.jarnetes.etcd.ctl.etcdctl.session.Session;
import io.jarnetes.etcd.ctl.etcdctl.session.Tool;

/** Lists all commands by name. A command declares its flags only when it is called. */
final class Commands {
    private Commands() {}

    static Command root(Tool tool) {
        Command root =
                new Command("etcdctl", "A simple command line client for etcd3.")
                        .groupDeclaredBy(command -> new Session(tool, command));
        root.add(
                new Command("get [options] <key> [range_end]", "Gets the key or a range of keys")
                        .declaredBy(command -> GetCommand.declare(tool, command)));
        root.add(
                new Command(
                                "put [options] <key> <value> (<value> can also be given from"
                                        + " stdin)",
                                "Puts the given key into the store")
                        .declaredBy(command -> PutCommand.declare(tool, command)));
        root.add(
                new Command(
                                "del [options] <key> [range_end]",
                                "Removes the specified key or range of keys [key, range_end)")
                        .declaredBy(command -> DelCommand.declare(tool, command)));
        root.add(
                new Command("txn [options]", "Txn processes all the requests in one transaction")
                        .declaredBy(command -> TxnCommand.declare(tool, command)));
        root.add(MaintenanceCommands.compaction(tool));
        root.add(MaintenanceCommands.alarm(tool));
        root.add(MaintenanceCommands.defrag(tool));
        root.add(EndpointCommands.group(tool));
        root.add(MaintenanceCommands.moveLeader(tool));
        root.add(
                new Command(
                                "watch [options] [key or prefix] [range_end] [--] [exec-command"
                                        + " arg1 arg2 ...]",
                                "Watches events stream on keys or prefixes")
                        .declaredBy(command -> WatchCommand.declare(tool, command)));
        root.add(
                new Command("version", "Prints the version of etcdctl")
                        .declaredBy(command -> version(tool, command)));
        root.add(LeaseCommands.group(tool));
        root.add(MemberCommands.group(tool));
        root.add(SnapshotCommands.group(tool));
        root.add(
                new Command(
                                "make-mirror [options] <destination>",
                                "Makes a mirror at the destination etcd cluster")
                        .declaredBy(command -> MirrorCommand.declare(tool, command)));
        root.add(
                new Command("lock <lockname> [exec-command arg1 arg2 ...]", "Acquires a named lock")
                        .declaredBy(command -> LockCommand.declare(tool, command)));
        root.add(
                new Command(
                                "elect <election-name> [proposal]",
                                "Observes and participates in leader election")
                        .declaredBy(command -> ElectCommand.declare(tool, command)));
        root.add(AuthCommands.group(tool));
        root.add(UserCommands.group(tool));
        root.add(RoleCommands.group(tool));
        root.add(CheckCommands.group(tool));
        root.add(
                new Command("completion [bash|zsh|fish]", "Generate completion script")
                        .declaredBy(command -> {
                            new Session(tool, command);
                            Completion.declare(command, root, tool.out());
                        }));
        root.add(DowngradeCommands.group(tool).hidden(tool.at35()));
        if (tool.at37()) {
            root.add(
                    new Command(GroupedUsageStyle.OPTIONS, "Show the global command-line flags")
                            .declaredBy(command -> options(tool, command)));
        }
        return root;
    }

    private static void options(Tool tool, Command command) {
        new Session(tool, command);
        command.does(args -> {
            tool.out().println("The following options can be passed to any command:");
            tool.out().println();
            tool.out().print(Usage.shared(command));
        });
    }

    private static void version(Tool tool, Command command) {
        new Session(tool, command);
        command.does(args -> {
            tool.out().println("etcdctl version: " + tool.version());
            tool.out().println("API version: " + tool.apiVersion());
        });
    }
}
