package io.jarnetes.etcd.server.program;

import io.jarnetes.base.Failure;
import io.jarnetes.base.GoPlatform;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.log.ZapLog;
import io.jarnetes.etcd.server.EtcdServer;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.RemovedException;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.storage.disk.DiskException;
import io.jarnetes.text.flags.FlagException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * The program {@code etcd}: flags as upstream takes them, {@code ETCD_*} variables for those that
 * are not given, JSON lines on standard error. Exit status 0 after an orderly stop, 1 for a bad
 * configuration or a failed start, 2 for an unknown flag.
 */
public final class EtcdProgram implements Program {
    /** With two processors, a second event loop only adds wake-ups and halves the batches. */
    private static final int LOOP_THREADS = Runtime.getRuntime().availableProcessors() > 2 ? 2 : 1;

    private final @Nullable EtcdRuntime shared;
    private final Extras extras;

    /** A program without extras that starts its own threads. */
    public EtcdProgram() {
        this(Extras.NONE);
    }

    /** A program that starts its own threads. */
    public EtcdProgram(Extras extras) {
        this(null, extras);
    }

    /** A program without extras that shares its threads. */
    public EtcdProgram(EtcdRuntime shared) {
        this(shared, Extras.NONE);
    }

    /**
     * A program that shares its threads with others in the same process. Once {@link #run} has
     * returned, the member uses neither these threads nor its files.
     *
     * @param shared threads of the process, which outlive the program; null to start its own
     */
    public EtcdProgram(@Nullable EtcdRuntime shared, Extras extras) {
        this.shared = shared;
        this.extras = extras;
    }

    @Override
    public String name() {
        return "etcd";
    }

    @Override
    public int run(Invocation invocation) throws Exception {
        Program proxy = extras.proxy(invocation.args());
        if (proxy != null) {
            return proxy.run(invocation);
        }
        EtcdFlags flags = new EtcdFlags();
        try {
            flags.flags.parse(invocation.args());
            flags.requireKnown();
            flags.requireUnsigned();
        } catch (FlagException e) {
            invocation.refuse("", e);
            invocation.err().println("Usage: etcd [flags]; etcd --help lists them.");
            return 2;
        }
        if (flags.help.get() || flags.h.get()) {
            invocation.out().print(help(flags));
            return 0;
        }
        if (flags.version.get()) {
            invocation.out().println("etcd Version: " + version(flags));
            // Print the same lines as upstream, because scripts select them by their number.
            invocation.out().println("Git SHA: none, this is Jarnetes");
            invocation.out().println("Go Version: none, runs on Java " + Runtime.version());
            invocation.out().println("Go OS/Arch: " + GoPlatform.name());
            invocation.out().println("Implementation: Jarnetes");
            return 0;
        }
        return configured(invocation, flags);
    }

    private static String version(EtcdFlags flags) {
        return Compatibility.named(flags.compatibility.get()).orElse(Compatibility.V3_6).version();
    }

    private static String help(EtcdFlags flags) {
        return """
        Usage:

          etcd [flags]
            Start an etcd server.

          etcd gateway start [flags]
            Forward TCP connections to members.

          etcd grpc-proxy start [flags]
            Forward gRPC calls to members. Clients share watches, lease keep-alives and cached
            reads.

        Flags:
        """
                + FlagUsage.of(flags.flags, flags::isShown);
    }

    private int configured(Invocation invocation, EtcdFlags given) throws Exception {
        Log early = new ZapLog(invocation.err(), Log.Level.INFO, "etcdmain/etcd.go:1");
        EtcdConfig config;
        EtcdFlags flags;
        try {
            requireNoWords(given);
            flags = settled(invocation.env(), given, early);
            if (!EtcdLog.isLevel(flags.logs.level.get())) {
                // Upstream panics here, with this text and this exit status.
                invocation
                        .err()
                        .println("panic: unrecognized level: \"" + flags.logs.level.get() + "\"");
                return 2;
            }
            config = new ConfigFromFlags(flags, extras, early).config();
        } catch (BootException | DiskException e) {
            return fail(invocation, early, "failed to verify flags", e);
        }
        try (EtcdLog log = EtcdLog.open(flags.logs, invocation)) {
            new StartLog(flags, config, log.log()).write(invocation);
            return serve(new Start(config, flags.discovery.service(), log.log()), invocation);
        }
    }

    private static void requireNoWords(EtcdFlags flags) {
        if (!flags.flags.positional().isEmpty()) {
            String word = flags.flags.positional().getFirst();
            throw new BootException("\"" + word + "\" is not a valid flag");
        }
    }

    /**
     * The flags to use. Like in upstream, a configuration file replaces all other flags and
     * variables, except for the flag that upstream doesn't have.
     */
    private static EtcdFlags settled(Map<String, String> env, EtcdFlags given, Log log) {
        String file = given.configFile.get();
        if (file.isEmpty()) {
            file = env.getOrDefault("ETCD_CONFIG_FILE", "");
        }
        if (file.isEmpty()) {
            EtcdVariables.apply(env, given, log);
            return given;
        }
        EtcdFlags flags = new EtcdFlags();
        try {
            flags.flags.set("cluster-compatibility", given.compatibility.get());
        } catch (FlagException e) {
            throw new BootException(String.valueOf(e.getMessage()), e);
        }
        for (String key : ConfigFile.apply(Path.of(file), flags)) {
            log.warn("ignored an unknown key of the configuration file", "path", file, "key", key);
        }
        log.info(
                "loaded server configuration, other configuration command line flags and"
                        + " environment variables will be ignored if provided",
                "path",
                file);
        return flags;
    }

    /**
     * The member to start.
     *
     * @param discovery finds the other members of a new cluster, if they aren't named
     */
    private record Start(EtcdConfig config, @Nullable DiscoveryService discovery, Log log) {}

    private int serve(Start start, Invocation invocation) throws InterruptedException {
        Log log = start.log();

        EtcdRuntime runtime = shared == null ? EtcdRuntime.create(LOOP_THREADS) : shared;
        CompletableFuture<EtcdServer> starting = starting(start, runtime, invocation);
        try {
            return serve(starting, invocation, log);
        } finally {
            end(starting, runtime);
        }
    }

    /**
     * Closes the member as soon as its start is over. The runtime has to last until then, because a
     * start can't be interrupted and goes on to open ports.
     */
    private void end(CompletableFuture<EtcdServer> starting, EtcdRuntime runtime) {
        CompletableFuture<Void> closed =
                starting.thenAccept(EtcdServer::close).exceptionally(failedStart -> null);
        if (shared != null) {
            closed.join();
        } else {
            // The process needn't wait for a long start: the files written so far are as after a
            // crash, which the next start can handle.
            closed.thenRun(runtime::close);
        }
    }

    private static int serve(CompletableFuture<EtcdServer> starting, Invocation invocation, Log log)
            throws InterruptedException {
        CompletableFuture<Void> stop = invocation.stop();
        // A start may take long, waiting for other members, for host names or for a large database.
        CompletableFuture.anyOf(stop, starting).exceptionally(failure -> null).join();
        // Ending the program also ends a wait for other members, which isn't a failure.
        if (!starting.isDone() || (stop.isDone() && starting.isCompletedExceptionally())) {
            log.info("received signal; shutting down");
            return 0;
        }
        try (EtcdServer server = starting.get()) {
            CompletableFuture<Boolean> ready =
                    server.ready().handle((none, failure) -> failure == null);
            CompletableFuture.anyOf(stop, server.failure(), ready).get();
            if (ready.getNow(false)) {
                notifyServiceManager(invocation.env(), log);
            }
            CompletableFuture.anyOf(stop, server.failure()).get();
            if (server.failure().isDone()) {
                Throwable cause = server.failure().getNow(new IllegalStateException());
                Failure failure = MemberFailures.of(EtcdServer.FATAL_ERROR, cause).afterStart();
                invocation.failures().accept(failure);
                return cause instanceof RemovedException ? 0 : 1;
            }
            log.info("received signal; shutting down");
            return 0;
        } catch (ExecutionException e) {
            return fail(invocation, log, "failed to start etcd", starting.exceptionNow());
        }
    }

    private static int fail(Invocation invocation, Log log, String message, Throwable error) {
        log.log(Log.Level.FATAL, message, "error", error);
        invocation.failures().accept(MemberFailures.of(message, error));
        return 1;
    }

    private CompletableFuture<EtcdServer> starting(
            Start start, EtcdRuntime runtime, Invocation invocation) {
        CompletableFuture<EtcdServer> starting = new CompletableFuture<>();
        Thread.ofPlatform()
                .name("etcd-start-" + start.config().name())
                .daemon()
                .start(() -> {
                    try {
                        EtcdConfig config = joined(start, runtime, invocation.stop());
                        starting.complete(
                                EtcdServer.start(
                                        config,
                                        runtime,
                                        invocation.time(),
                                        extras.v2Routes(),
                                        start.log()));
                    } catch (IOException | RuntimeException | Error e) {
                        starting.completeExceptionally(e);
                    }
                });
        return starting;
    }

    private EtcdConfig joined(Start start, EtcdRuntime runtime, CompletableFuture<Void> stop) {
        DiscoveryService service = start.discovery();
        return service == null
                ? start.config()
                : extras.join(service, start.config(), runtime, stop, start.log());
    }

    private static void notifyServiceManager(Map<String, String> env, Log log) {
        log.info("notifying init daemon");
        try {
            ServiceManager.ready(env);
            log.info("successfully notified init daemon");
        } catch (IOException e) {
            log.error("failed to notify systemd for readiness", "error", e.getMessage());
        }
    }
}
