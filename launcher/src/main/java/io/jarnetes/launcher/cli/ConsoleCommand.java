package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.files.Backup;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.output.Terminal;
import io.jarnetes.challenges.running.ChallengeView;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.console.ClusterViews;
import io.jarnetes.console.Console;
import io.jarnetes.console.ConsoleConfig;
import io.jarnetes.console.Source;
import io.jarnetes.console.StoreViews;
import io.jarnetes.console.TokenFile;
import io.jarnetes.console.http.Feature;
import io.jarnetes.etcd.access.client.ClientConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** {@code jarnetes console}: serves the console for any etcd, or for a snapshot file. */
public final class ConsoleCommand extends OwnCommand {

    private static final String USAGE =
            """
            Usage:
              jarnetes console [--endpoints URLS]
              jarnetes console --snapshot BACKUP [--salvage]

            Serves a web page that shows etcd's keys, their history and who writes them, and prints
            its address. It finds etcd as `jarnetes registry` does, and runs until Ctrl-C.
            """;

    private final RegistrySource source = new RegistrySource(flags);
    private final Flag<String> snapshot = source.snapshotFlag();
    private final Flag<Integer> port =
            flags.port("port", 0, "The page's port on 127.0.0.1; without it, a free one.");

    private final Flag<Boolean> readOnly =
            flags.bool(
                    "read-only", false, "Refuse changes to the cluster, and keep Secrets masked.");
    private final Flag<String> tokenFile =
            flags.string(
                    "token-file",
                    "",
                    "Keeps the address's token across restarts, and out of logs; it is created if it is missing.");

    public ConsoleCommand() {
        super("console", USAGE);
    }

    @Override
    protected int run(Invocation invocation, List<String> words) {
        flagsOnly(words);
        if (snapshot.changed()) {
            source.refuseEtcdFlags();
            try (Backup backup = source.open(Path.of(snapshot.get()), invocation)) {
                StoredValues values = source.valuesOf(backup, invocation.env());
                serve(invocation, null, () -> source.forConsole(snapshot.get(), backup, values));
            }
        } else {
            EtcdAccess found = source.find(invocation.env());
            found.etcd().checkFiles();
            StoredValues values = found.values();
            serve(
                    invocation,
                    found.etcd(),
                    () -> source.forConsole(found, values, invocation.env()));
        }
        return 0;
    }

    /**
     * @param etcd null for a snapshot file
     */
    static List<Feature> features(Source store, @Nullable ClientConfig etcd, ConsoleConfig config) {
        ClusterViews cluster = new ClusterViews(etcd, store, null, config);
        return List.of(
                cluster, new StoreViews(store, config, cluster, Map.of(ChallengeView.INFO, "")));
    }

    private void serve(Invocation invocation, @Nullable ClientConfig etcd, Supplier<Source> store) {
        ConsoleConfig config = config(invocation);
        try (Console console = Console.start(config, () -> features(store.get(), etcd, config))) {
            invocation.out().println(announcement(console, invocation));
            invocation.out().flush();
            invocation.stop().join();
        } catch (IOException e) {
            throw new UserException(
                    "--port "
                            + config.address().getPort()
                            + ": "
                            + Sentence.of(e)
                            + "; choose another one, or 0 for a free one",
                    e);
        }
    }

    /** Output that isn't a terminal may be a log, so it gets the token only if no file has it. */
    private String announcement(Console console, Invocation invocation) {
        String line = "The console is at " + console.address();
        return tokenFile.changed() && !Terminal.isInteractive(invocation)
                ? line.replaceFirst("=.*", "=TOKEN") + " with the TOKEN in " + tokenFile.get()
                : line;
    }

    private ConsoleConfig config(Invocation invocation) {
        try {
            return new ConsoleConfig(
                    new InetSocketAddress(ClusterSpec.LOOPBACK, port.get()),
                    tokenFile.changed()
                            ? TokenFile.readOrCreate(Path.of(tokenFile.get()))
                            : Console.newToken(),
                    readOnly.get(),
                    CommandName.of(invocation.env()).text(),
                    new KlogLog(invocation.err(), false, 0, "console"));
        } catch (IOException | IllegalArgumentException e) {
            throw UserException.because("--token-file", e);
        }
    }
}
