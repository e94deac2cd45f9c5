package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.readonly.FrozenKeys;
import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.backup.files.KeyPrefix;
import io.jarnetes.backup.files.Revisions;
import io.jarnetes.backup.files.Steps;
import io.jarnetes.backup.open.BackupKeys;
import io.jarnetes.backup.open.CopiedKeys;
import io.jarnetes.backup.open.LocalApi;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.directory.TemporaryFolder;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.console.Console;
import io.jarnetes.console.ConsoleConfig;
import io.jarnetes.console.Source;
import io.jarnetes.etcd.access.reader.KeyReader;
import io.jarnetes.etcd.access.reader.StoreReader;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code jarnetes open}: serves a backup, or a cluster's past, through a read-only API. */
public final class OpenCommand extends OwnCommand {

    /** The path follows, for people and for scripts. */
    public static final String KUBECONFIG_LINE = "The kubeconfig is ";

    private static final String USAGE =
            """
            Usage:
              jarnetes open BACKUP [--rev REVISION] [--salvage] [-- COMMAND...]
              jarnetes open --rev REVISION [--data-dir DIR | --endpoints URLS] [-- COMMAND...]

            Serves a backup of etcd, or the past of a running cluster, through a read-only Kubernetes
            API on loopback. BACKUP is a snapshot, a folder with one, or a stopped member's db file or
            data directory. It may be in gzip, tar or zip (up to 16 GiB unpacked), and - is standard
            input. It is never changed, and no address in it is dialled.

            With a command, it runs that with KUBECONFIG set, and ends with its status:

              jarnetes open backup.db -- kubectl get pods -A

            Without one, it prints a kubeconfig's path and the console's address, and runs until Ctrl-C.
            """;

    private final RegistrySource source = new RegistrySource(flags);
    private final Flag<Long> revision =
            flags.revision("rev", "The revision of etcd to show; without it, the newest.");
    private final Flag<String> prefix = source.prefixFlag();

    /**
     * What is served.
     *
     * @param console made when a browser first asks
     */
    private record Shown(
            String name, FrozenKeys keys, StoredValues values, Supplier<Source> console) {}

    public OpenCommand() {
        super("open", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) throws Exception {
        int dashes = invocation.args().indexOf("--");
        int count = dashes < 0 ? 0 : invocation.args().size() - dashes - 1;
        List<String> command = words.subList(words.size() - count, words.size());
        if (dashes >= 0 && command.isEmpty()) {
            throw new UserException("a command must follow --, such as `-- kubectl get pods -A`");
        }
        Path path = backup(words.subList(0, words.size() - count));
        try (TemporaryFolder folder = new TemporaryFolder(invocation.env());
                LocalApi api =
                        new LocalApi(
                                Console.newToken(),
                                new KlogLog(invocation.err(), false, 0, "open"))) {
            Session session = new Session(invocation, command, folder, api);
            return path == null ? session.ofCluster() : session.ofBackup(path);
        }
    }

    /** Null for a running cluster. */
    private @Nullable Path backup(List<String> words) {
        if (words.size() > 1) {
            throw new UserException(
                    "`open` takes one backup; put -- before a command, as in `jarnetes open %s -- %s`"
                            .formatted(
                                    ShellSyntax.current().quoted(words.getFirst()),
                                    ShellSyntax.current().quoted(words.get(1))));
        }
        if (words.contains("") || words.isEmpty() && !revision.changed() && !source.isNamed()) {
            throw new UserException(
                    "name a backup, or a running cluster's past with --rev; `jarnetes open --help` says more");
        }
        return words.isEmpty() ? source.stoppedDirectory() : Path.of(words.getFirst());
    }

    private FrozenKeys keys(StoreReader store) {
        long at = Revisions.require(store, revision.get());
        String root = prefix.changed() ? "/" + prefix.get() : KeyPrefix.find(store, at, "");
        return new BackupKeys(store, at, (root + "/").replaceAll("^/+|/+$", "/"));
    }

    private final class Session {
        private final Invocation invocation;
        private final List<String> command;
        private final TemporaryFolder folder;
        private final LocalApi api;

        Session(Invocation invocation, List<String> command, TemporaryFolder folder, LocalApi api) {
            this.invocation = invocation;
            this.command = command;
            this.folder = folder;
            this.api = api;
        }

        int ofBackup(Path path) throws IOException, InterruptedException {
            source.refuseEtcdFlags("a backup");
            try (Backup backup = source.open(path, invocation)) {
                StoredValues values = source.valuesOf(backup, invocation.env());
                String name = path.toString();
                return serve(
                        new Shown(
                                name,
                                keys(backup.store()),
                                values,
                                () -> source.forConsole(name, backup, values)));
            }
        }

        int ofCluster() throws IOException, InterruptedException {
            EtcdAccess found = source.find(invocation.env());
            found.etcd().checkFiles();
            StoredValues values = found.values();
            CopiedKeys copy;
            try (KeyReader etcd = new KeyReader(found.etcd());
                    Steps steps = new Steps(invocation)) {
                copy = new CopiedKeys(keys(etcd), folder, steps);
            }
            try (copy) {
                return serve(
                        new Shown(
                                String.join(",", found.etcd().endpoints()),
                                copy,
                                values,
                                () -> source.forConsole(found, values, invocation.env())));
            }
        }

        private int serve(Shown shown) throws IOException, InterruptedException {
            Consumer<String> print = text -> invocation.err().println("Warning: " + text);
            if (command.isEmpty()) {
                stay(shown, api.serve(shown.keys(), shown.values(), print, folder));
                return 0;
            }
            // The command may fill the screen, as k9s does, so what its requests find has to wait.
            Queue<String> held = new ConcurrentLinkedQueue<>();
            Path kubeconfig = api.serve(shown.keys(), shown.values(), held::add, folder);
            held.forEach(print);
            held.clear();
            int status = UserCommand.run(command, kubeconfig, invocation);
            held.forEach(print);
            return status;
        }

        private void stay(Shown shown, Path kubeconfig) throws IOException {
            ConsoleConfig config =
                    new ConsoleConfig(
                            new InetSocketAddress(ClusterSpec.LOOPBACK, 0),
                            Console.newToken(),
                            false,
                            CommandName.of(invocation.env()).text(),
                            new KlogLog(invocation.err(), false, 0, "console"));
            long at = shown.keys().revision();
            try (Console console =
                    Console.start(
                            config,
                            () -> ConsoleCommand.features(shown.console().get(), null, config))) {
                PrintStream out = invocation.out();
                out.printf(
                        "Serving %s at revision %d, read-only, until Ctrl-C.%n", shown.name(), at);
                out.println(KUBECONFIG_LINE + kubeconfig);
                out.println(
                        "The console is at "
                                + console.address()
                                + (revision.changed() ? "#/registry?rev=" + at : ""));
                out.println("For kubectl, helm or k9s, run this in another terminal:");
                out.print(
                        ShellSyntax.current().exports(Map.of("KUBECONFIG", kubeconfig.toString())));
                out.flush();
                invocation.stop().join();
            }
        }
    }
}
