package io.jarnetes.launcher.cli;

import io.jarnetes.apiserver.server.storage.codec.StoredValues;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.output.Sentence;
import io.jarnetes.base.probe.Probe;
import io.jarnetes.base.probe.Problem;
import io.jarnetes.challenges.files.ChallengeContainer;
import io.jarnetes.challenges.running.ChallengeView;
import io.jarnetes.challenges.running.RunningChallenge;
import io.jarnetes.cluster.components.ControlPort;
import io.jarnetes.cluster.components.Controls;
import io.jarnetes.cluster.components.EtcdAccess;
import io.jarnetes.cluster.components.MemberFaults;
import io.jarnetes.cluster.directory.DataDirectory;
import io.jarnetes.cluster.directory.Logs;
import io.jarnetes.cluster.directory.PrivateFile;
import io.jarnetes.cluster.text.CommandName;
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
import io.jarnetes.etcd.ctl.reader.ClusterReader;
import io.jarnetes.launcher.Progress;
import io.jarnetes.launcher.text.UserException;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The console of {@code up}, and the port for the commands that its buttons show. */
public final class UpConsole implements Extension {

    private static final String TOKEN_FILE = "console.token";

    public enum Mode {
        ON,
        READ_ONLY,
        OFF
    }

    /**
     * @param insists whether the user has chosen the port, so that no other will do
     */
    public record Choice(Mode mode, int port, boolean insists) {}

    private final Choice choice;
    private final boolean inLab;
    private final String program;
    private final String container;
    private final @Nullable ChallengeContainer published;
    private final Function<Path, List<Problem>> diagnosis;
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private Consumer<List<String>> onEndpoints = _ -> {};
    private @Nullable RunningChallenge challenge;

    /**
     * @param diagnosis examines the cluster of a data directory
     */
    public UpConsole(
            Choice choice,
            boolean inLab,
            Map<String, String> env,
            Function<Path, List<Problem>> diagnosis) {
        this.diagnosis = diagnosis;
        this.choice = choice;
        this.inLab = inLab;
        program = inLab ? "jarnetes" : CommandName.of(env).text();
        container = env.getOrDefault("JARNETES_CONTAINER", "jarnetes");
        published = ChallengeContainer.of(env).orElse(null);
    }

    @Override
    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        if (choice.mode() != Mode.ON) {
            flags.add(choice.mode() == Mode.OFF ? "--console=off" : "--console=read-only");
        }
        if (choice.insists()) {
            flags.add("--console-port=" + choice.port());
        }
        return flags;
    }

    @Override
    public void started(RunningCluster cluster) {
        open(cluster.dataDir(), cluster.parts().controls(), cluster.parts().progress());
        cluster.allowUnready();
    }

    /** Adds the view Challenge. Call it before {@link #open}. */
    public synchronized void show(RunningChallenge challenge) {
        this.challenge = challenge;
    }

    /** A failure ends the start only if the user has asked for a port. */
    void open(Path dir, Controls controls, Progress progress) {
        String caller = inLab ? "docker exec " + Shell.quoted(container) + " jarnetes" : program;
        MemberFaults faults = new MemberFaults(controls, dir, new CommandName(caller));
        try {
            Path file = DataDirectory.consoleAddress(dir);
            Files.deleteIfExists(file);
            Log log = openLog(dir);
            opened.push(
                    new ControlPort(
                            faults,
                            challenge == null ? Map.of() : challenge.commands(),
                            host(),
                            dir,
                            log));
            // Since the last run, open tabs have sent their login to whoever had the port.
            Files.deleteIfExists(dir.resolve(TOKEN_FILE));
            if (choice.mode() == Mode.OFF) {
                return;
            }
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
        return choice.port() != 0 || last.port() != ConsoleFlags.USUAL_PORT;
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
    private String host() {
        return inLab || published != null ? "0.0.0.0" : "127.0.0.1";
    }

    private ConsoleConfig config(int port, String token, Log log) {
        InetSocketAddress address = new InetSocketAddress(host(), port);
        return new ConsoleConfig(address, token, choice.mode() == Mode.READ_ONLY, program, log);
    }

    private Console start(Path dir, ConsoleConfig config, Probe probe) throws IOException {
        // In a lab, etcdctl's variables lead to the cluster, and our path would be wrong.
        List<String> registryFlags = inLab ? List.of() : DataDirectory.naming(dir);
        return Console.start(config, () -> views(dir, registryFlags, probe, config));
    }

    @Override
    public void close(Progress progress) {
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
        ClusterViews cluster = new ClusterViews(found.etcd(), values, probe, config);
        Source source = Source.up(found.etcd(), values, registryFlags);
        onEndpoints =
                urls -> {
                    cluster.useEndpoints(urls);
                    ((ClusterReader) source.store()).useEndpoints(urls);
                };
        List<Feature> views = new ArrayList<>();
        views.add(cluster);
        views.add(new Findings(() -> diagnosis.apply(dir), System::nanoTime));
        String start = challenge == null ? "" : challenge.startCommand();
        views.add(
                new StoreViews(
                        source, config, cluster.requests(), Map.of(ChallengeView.INFO, start)));
        if (challenge != null) {
            views.add(challenge.view());
        }
        return views;
    }
}
