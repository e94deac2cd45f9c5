package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.backup.snapshot.DataSources;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.base.probe.Problem;
import io.jarnetes.challenges.files.ChallengeContainer;
import io.jarnetes.challenges.files.ChallengePolicy;
import io.jarnetes.challenges.running.ChallengeView;
import io.jarnetes.challenges.running.RunningChallenge;
import io.jarnetes.challenges.running.Symptoms;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.control.ConsoleProbe;
import io.jarnetes.cluster.control.Control;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.DirectoryLock;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.directory.Prompt;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ConsoleOptions;
import io.jarnetes.cluster.spec.Host;
import io.jarnetes.cluster.text.CommandName;
import io.jarnetes.cluster.text.ShellSyntax;
import io.jarnetes.cluster.text.StartProgress;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.up.Extension;
import io.jarnetes.cluster.up.RunningCluster;
import io.jarnetes.console.ClusterViews;
import io.jarnetes.console.Console;
import io.jarnetes.console.ConsoleConfig;
import io.jarnetes.console.Findings;
import io.jarnetes.console.Source;
import io.jarnetes.console.StoreViews;
import io.jarnetes.console.TokenFile;
import io.jarnetes.console.http.Feature;
import io.jarnetes.etcd.access.reader.ClusterReader;
import io.jarnetes.status.Diagnosis;
import io.jarnetes.status.live.LiveFacts;
import io.jarnetes.text.Shell;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The console of {@code up}. */
public final class UpConsole implements Extension {

    private static final String TOKEN_FILE = "console.token";

    private final ConsoleOptions choice;
    private final boolean inLab;
    private final String program;
    private final String container;
    private final @Nullable ChallengeContainer published;
    private final Map<String, String> env;
    private final DataSources copies;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Consumer<List<String>> onEndpoints = _ -> {};
    private @Nullable RunningChallenge challenge;

    UpConsole(ClusterSpec spec, Map<String, String> env) {
        this.env = env;
        copies = new DataSources(env);
        choice = spec.console();
        inLab = spec.host() == Host.LAB;
        program = inLab ? "jarnetes" : CommandName.of(env).text();
        container = env.getOrDefault("JARNETES_CONTAINER", "jarnetes");
        published = ChallengeContainer.of(env).orElse(null);
    }

    @Override
    public void started(RunningCluster cluster) {
        open(cluster.dataDir(), cluster.control(), cluster.progress());
    }

    /** Adds the view Challenge. Call it before {@link #open}. */
    public synchronized void show(RunningChallenge challenge) {
        this.challenge = challenge;
    }

    /** A failure ends the start only if the user has asked for a port. */
    void open(Path dir, Control control, StartProgress progress) {
        String caller = inLab ? "docker exec " + Shell.quoted(container) + " jarnetes" : program;

        try {
            Path file = DataDirectory.consoleAddress(dir);
            Files.deleteIfExists(file);

            // Since the last run, open tabs have sent their login to whoever had the port.
            Files.deleteIfExists(dir.resolve(TOKEN_FILE));
            if (choice.mode() == ConsoleOptions.Mode.OFF) {
                return;
            }
            Log log = openLog(dir);
            Probe faults = new ConsoleProbe(control, Prompt.of(dir, new CommandName(caller)));
            Optional<Path> shared =
                    Optional.ofNullable(challenge).flatMap(RunningChallenge::sharedConsoleAddress);
            Console started =
                    listen(
                            dir,
                            shared.flatMap(LastAddress::read).filter(this::mayTake),
                            faults,
                            log);
            opened.push(started);
            PrivateFile.write(file, address(started) + "\n");
            if (shared.isPresent()) {
                PrivateFile.write(shared.get(), address(started) + "\n");
            }
        } catch (IOException e) {
            if (choice.insists()) {
                throw new UserException(
                        "--console-port %d: %s".formatted(choice.port(), Sentence.of(e)), e);
            }
            progress.notice("going on without the console: " + Sentence.of(e));
        }
    }

    private String address(Console console) {
        String own = console.address();
        return published == null
                ? own
                : own.replace(URI.create(own).getAuthority(), published.consoleAddress());
    }

    private Log openLog(Path dir) throws IOException {
        Logs logs = new Logs(DataDirectory.logs(dir));
        PrintStream out = new PrintStream(logs.open("console"), true, StandardCharsets.UTF_8);
        opened.push(out);
        return new KlogLog(out, false, 0, "console.go:1");
    }

    /** {@code --ephemeral-ports} leaves the usual port to other clusters. */
    private boolean mayTake(LastAddress last) {
        return choice.port() != 0 || last.port() != ConsoleOptions.USUAL.port();
    }

    private Console listen(Path dir, Optional<LastAddress> last, Probe probe, Log log)
            throws IOException {
        Path tokenFile = dir.resolve(TOKEN_FILE);
        if (last.isPresent()) {
            // The address has the port that Docker has published, not ours.
            int port = choice.insists() || published != null ? choice.port() : last.get().port();
            try {
                PrivateFile.write(tokenFile, last.get().token() + "\n");
                return start(dir, config(port, last.get().token(), log), probe);
            } catch (IOException e) {
                // Whoever has the port now has got the open tabs' login.
                Files.deleteIfExists(tokenFile);
            }
        }
        String token = TokenFile.readOrCreate(tokenFile);
        try {
            return start(dir, config(choice.port(), token, log), probe);
        } catch (IOException e) {
            if (choice.insists()) {
                throw e;
            }
            return start(dir, config(0, token, log), probe);
        }
    }

    /** Neither a published port nor the tools shell reaches a container's loopback. */
    String listenAddress() {
        return inLab || published != null ? "0.0.0.0" : "127.0.0.1";
    }

    private ConsoleConfig config(int port, String token, Log log) {
        InetSocketAddress address = new InetSocketAddress(listenAddress(), port);
        return new ConsoleConfig(
                address, token, choice.mode() == ConsoleOptions.Mode.READ_ONLY, program, log);
    }

    private Console start(Path dir, ConsoleConfig config, Probe probe) throws IOException {
        // In a lab, etcdctl's variables lead to the cluster, and our path would be wrong.
        List<String> registryFlags = inLab ? List.of() : DataDirectory.naming(dir);
        return Console.start(config, () -> views(dir, registryFlags, probe, config));
    }

    @Override
    public void close(StartProgress progress) {
        while (!opened.isEmpty()) {
            try {
                opened.pop().close();
            } catch (Exception e) {
                progress.notice("the console hasn't closed in order: " + Sentence.of(e));
            }
        }
    }

    /** Tells the views, if they are open yet, that etcd's members have changed. */
    @Override
    public synchronized void useEndpoints(List<String> urls) {
        if (!urls.isEmpty()) {
            onEndpoints.accept(urls);
        }
    }

    /** The views reach etcd as {@code jarnetes registry} does. */
    private synchronized List<Feature> views(
            Path dir, List<String> registryFlags, Probe probe, ConsoleConfig config) {
        EtcdAccess found = EtcdAccess.of(dir, Duration.ZERO);
        StoredValues values = StoredValues.following(Objects.requireNonNull(found.encryption()));
        String connect =
                inLab
                        ? ""
                        : Prompt.inAnyFolder(dir, CommandName.of(env), ShellSyntax.current())
                                .connect();
        Source source = Source.up(found.etcd(), values, registryFlags, connect);
        ClusterViews cluster = new ClusterViews(found.etcd(), source, probe, config);
        onEndpoints =
                urls -> {
                    cluster.useEndpoints(urls);
                    ((ClusterReader) source.store()).useEndpoints(urls);
                };
        List<Feature> views = new ArrayList<>();
        views.add(cluster);
        views.add(new Findings(() -> findings(dir), cluster::faults, System::nanoTime));
        String start = challenge == null ? "" : challenge.startCommand();
        views.add(new StoreViews(source, config, cluster, Map.of(ChallengeView.INFO, start)));
        if (challenge != null) {
            views.add(challenge.view());
        }
        return views;
    }

    /** The findings, with commands for the shell that the console's reader has. */
    private List<Problem> findings(Path dir) {
        // An open console counts as a repair in progress.
        DirectoryLock.touch(dir);
        Prompt prompt = inLab ? Prompt.ofToolsShell() : Prompt.of(dir, CommandName.of(env));
        Diagnosis diagnosis =
                LiveFacts.diagnose(dir, ChallengePolicy.orUsual(dir), prompt, false, copies);
        return Symptoms.orFindings(dir, diagnosis).stream()
                .map(each ->
                        new Problem(each.cause(), each.effects(), prompt.lines(each.commands())))
                .toList();
    }
}
