package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.health.ComponentPorts;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.options.ApiServerFlags;
import io.jarnetes.apiserver.server.routes.ServerVersion;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.etcd.EtcdConnection;
import io.jarnetes.base.Failure;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.ServiceManager;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.pem.TlsException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The program {@code kube-apiserver}. */
public final class KubeApiserver implements Program {

    private final LabSettings lab;
    private final boolean insideUp;
    private volatile @Nullable ApiServer started;
    private @Nullable EtcdConnection etcd;
    private List<String> etcdServers = List.of();

    public KubeApiserver() {
        this.lab = new LabSettings();
        this.insideUp = false;
    }

    /** The server of {@code up}, which waits longer for etcd. */
    public KubeApiserver(LabSettings lab) {
        this.lab = lab;
        this.insideUp = true;
    }

    @Override
    public String name() {
        return "kube-apiserver";
    }

    /** The storage of the server; empty until it has started. */
    public Optional<Storage> storage() {
        return Optional.ofNullable(started).map(ApiServer::storage);
    }

    /** Waits until all RBAC rules, webhooks, policies and CRDs in etcd apply to requests. */
    public void catchUp() {
        Optional.ofNullable(started).ifPresent(ApiServer::catchUp);
    }

    /** Replaces the URLs of {@code --etcd-servers}, before the server's start or while it runs. */
    public synchronized void useEtcd(List<String> urls) {
        etcdServers = urls;
        if (etcd != null && !urls.isEmpty()) {
            etcd.useEndpoints(urls);
        }
    }

    private synchronized EtcdConnection connected(EtcdConnection connection) {
        etcd = connection;
        useEtcd(etcdServers);
        return connection;
    }

    private ApiServer start(ApiServerConfig config, Invocation invocation, Log log)
            throws IOException {
        EtcdConnector connector =
                (members, loops) -> {
                    EtcdConnection connection = EtcdConnector.overGrpc(members, loops, log);
                    // Connections for --etcd-servers-overrides keep their own endpoints.
                    return members.equals(config.etcd()) ? connected(connection) : connection;
                };
        return ApiServer.start(
                config, connector, invocation.time(), lab, log, insideUp, invocation.stop());
    }

    @Override
    public int run(Invocation invocation) throws InterruptedException {
        ApiServerFlags flags = new ApiServerFlags();
        try {
            flags.parse(invocation.args());
        } catch (FlagException e) {
            invocation.refuse("Error: ", e);
            return 1;
        }
        if (flags.versionAsked()) {
            invocation.out().println("Kubernetes " + ServerVersion.GIT_VERSION);
            return 0;
        }
        if (flags.helpAsked()) {
            invocation.out().print(help(flags));
            return 0;
        }
        if (!flags.positional().isEmpty()) {
            invocation
                    .err()
                    .println(
                            "Error: \"kube-apiserver\" does not take any arguments, got [\""
                                    + String.join("\" \"", flags.positional())
                                    + "\"]");
            return 1;
        }
        Log log = new KlogLog(invocation.err(), flags.jsonLogs(), flags.verbosity(), "server.go:1");
        return serve(invocation, flags, log);
    }

    private static String help(ApiServerFlags flags) {
        return """
        The Kubernetes API server validates and configures data for the api objects which \
        include pods, services, replicationcontrollers, and others.

        Usage:
          kube-apiserver [flags]

        Flags:
        """
                + flags.usage();
    }

    private int serve(Invocation invocation, ApiServerFlags flags, Log log)
            throws InterruptedException {
        if (flags.noServiceRange()) {
            log.warn(
                    "No CIDR for service cluster IPs specified. Default value which was"
                            + " 10.0.0.0/24 is deprecated and will be removed in future releases."
                            + " Please specify it using --service-cluster-ip-range on"
                            + " kube-apiserver.");
        }
        if (flags.alwaysAllowWithAnonymous()) {
            log.warn(
                    "AnonymousAuth is not allowed with the AlwaysAllow authorizer. Resetting"
                            + " AnonymousAuth to false. You should use a different authorizer");
        }
        ApiServerConfig config;
        try {
            config = flags.config().within(ComponentPorts.of(invocation.env()));
        } catch (IllegalArgumentException e) {
            return invocation.commandFailed(log, e, e.getMessage());
        }
        invocation.warn(log, flags.warnings());
        log.info("Version: " + ServerVersion.GIT_VERSION);
        try (ApiServer server = start(config, invocation, log)) {
            started = server;
            server.watchMemory(sentence -> invocation.warn(log, List.of(sentence)));
            notifyServiceManager(invocation, log);
            return awaitEnd(invocation, server.failure(), log);
        } catch (InterruptedIOException e) {
            log.info("[graceful-termination] " + e.getMessage());
        } catch (IllegalArgumentException | TlsException | IOException e) {
            return invocation.commandFailed(log, e, message(e));
        } catch (OutOfMemoryError e) {
            // There may be no memory left for a message or an orderly stop.
            return 1;
        }
        return 0;
    }

    /** Waits until the server is told to stop or can't go on, and returns the exit status. */
    static int awaitEnd(Invocation invocation, CompletableFuture<Throwable> failure, Log log) {
        CompletableFuture.anyOf(invocation.stop(), failure).join();
        Throwable cause = failure.getNow(null);
        if (cause == null) {
            log.info("[graceful-termination] shutdown event");
            return 0;
        }
        String message = "Shutting down after a fatal error";
        log.log(Log.Level.FATAL, message, "err", cause.toString());
        String text = KlogLog.entry(message, "err", cause.toString());
        invocation.failures().accept(Failure.of(cause).afterStart().worded(text));
        return 1;
    }

    private static void notifyServiceManager(Invocation invocation, Log log) {
        try {
            ServiceManager.ready(invocation.env());
        } catch (IOException e) {
            log.error("Unable to send systemd daemon successful start message: " + e.getMessage());
        }
    }

    private static String message(Exception failure) {
        return switch (failure) {
            case NoSuchFileException e -> "open " + e.getFile() + ": no such file or directory";
            case AccessDeniedException e -> "open " + e.getFile() + ": permission denied";
            default -> String.valueOf(failure.getMessage());
        };
    }
}
