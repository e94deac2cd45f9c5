package io.jarnetes.apiserver.server;

import io.jarnetes.apiserver.server.aggregation.Aggregation;
import io.jarnetes.apiserver.server.bootstrap.Hooks;
import io.jarnetes.apiserver.server.capacity.MemoryGuard;
import io.jarnetes.apiserver.server.customresources.CustomResources;
import io.jarnetes.apiserver.server.http.Deadlines;
import io.jarnetes.apiserver.server.http.HttpServer;
import io.jarnetes.apiserver.server.lab.LabSettings;
import io.jarnetes.apiserver.server.options.ApiServerConfig;
import io.jarnetes.apiserver.server.storage.Storage;
import io.jarnetes.apiserver.server.storage.encryption.Encryption;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.Watchdog;
import io.jarnetes.base.log.Log;
import io.netty.util.NetUtil;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * One running API server. It listens as soon as {@link #start} returns, and is ready when {@code
 * /readyz} says so. {@link ApiServerComponent} makes its parts.
 */
public final class ApiServer implements AutoCloseable {

    private static final int INFORMERS_LIMIT_SECONDS = 20;

    private final ApiServerConfig config;
    private final LabSettings lab;
    private final ApiServerComponent parts;
    private final CompletableFuture<Throwable> failure;
    private final Supervisor supervisor;
    private final Log log;

    private ApiServer(
            ApiServerConfig config, EtcdConnector etcd, ServerTime time, LabSettings lab, Log log) {
        this.config = config;
        this.lab = lab;
        this.log = log;
        this.failure = new CompletableFuture<>();
        this.supervisor = new Supervisor(log, failure::complete);
        this.parts =
                DaggerApiServerComponent.factory()
                        .create(config, etcd, time.clock(), lab, supervisor, log);
    }

    /**
     * Starts.
     *
     * @throws IOException when the port is taken, a file can't be read, or etcd doesn't answer
     * @throws IllegalArgumentException when the configuration makes no sense
     */
    public static ApiServer start(ApiServerConfig config, Log log) throws IOException {
        return start(
                config,
                (etcd, loops) -> EtcdConnector.overGrpc(etcd, loops, log),
                new ServerTime(),
                new LabSettings(),
                log,
                /* patient= */ true,
                new CompletableFuture<>());
    }

    /**
     * The same; gives up waiting for etcd once {@code stop} is done.
     *
     * @param patient see {@link EtcdStartTimeout}
     * @throws InterruptedIOException when it gives up
     */
    static ApiServer start(
            ApiServerConfig config,
            EtcdConnector etcd,
            ServerTime time,
            LabSettings lab,
            Log log,
            boolean patient,
            CompletableFuture<Void> stop)
            throws IOException {
        ApiServer server = new ApiServer(config, etcd, time, lab, log);
        try {
            server.open(patient, stop);
            return server;
        } catch (UncheckedIOException e) {
            server.parts.closer().close();
            throw e.getCause();
        } catch (IOException | RuntimeException e) {
            server.parts.closer().close();
            throw e;
        }
    }

    private void open(boolean patient, CompletableFuture<Void> stop) throws IOException {
        Watchdog.start();
        Closer closer = parts.closer();
        // Errors in files are reported before the wait for etcd begins.
        parts.certificate();
        AccessFiles files = parts.accessFiles();
        // etcd may still be starting, so everything that doesn't need it is made now.
        parts.objectCounts().measure();
        closer.add(parts.storage(), Storage::close);
        CustomResources customs = closer.add(parts.customResources(), CustomResources::close);
        parts.etcdStart().await(patient, stop);

        Hooks hooks = parts.hooks();
        files.follow(supervisor, log);
        if (config.etcd().encryptionReload()) {
            parts.encryption().follow(Encryption.INTERVAL, supervisor, log);
        }
        closer.add(parts.aggregation(), Aggregation::close);
        Followers followers = closer.add(parts.followers(), Followers::close);
        CompletableFuture<Void> informed =
                followers.start().thenRun(() -> hooks.finish(Hooks.INFORMERS));
        parts.specialStores().register();

        HttpServer server = parts.httpServer();
        server.listen(new InetSocketAddress(config.serving().bind(), config.serving().port()));
        closer.add(server, HttpServer::close);
        closer.add(parts.deadlines(), Deadlines::close).start();
        if (lab.overrides().isRestarted()) {
            // Until RBAC is loaded, a test's operator would get 403, which clients don't retry.
            CompletableFuture.anyOf(informed, stop)
                    .completeOnTimeout(false, INFORMERS_LIMIT_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        server.serve(parts.requestFilters());
        parts.bootstrap().start(customs::start);
        log.info("Serving securely on " + NetUtil.toSocketAddressString(server.address()));
    }

    /**
     * Completes with the cause when the server can't go on, since one of its lasting threads ended.
     * It still has to be closed.
     */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    void watchMemory(Consumer<String> warnings) {
        parts.closer().add(parts.memoryGuard(), MemoryGuard::close).watch(warnings);
    }

    void catchUp() {
        parts.customResources().catchUp();
        parts.followers().catchUp();
    }

    Storage storage() {
        return parts.storage();
    }

    /** Where it listens, with the port that the system chose for port 0. */
    public InetSocketAddress address() {
        return parts.httpServer().address();
    }

    /**
     * Stops in order: not ready any more, out of the Service's endpoints, {@code
     * --shutdown-delay-duration}, no new connections, watches ended, requests in flight waited for.
     */
    @Override
    public void close() {
        parts.healthPaths().stopping();
        try {
            parts.bootstrap().close();
            pause(config.requests().shutdownDelay());
            parts.httpServer().close(config.requests().shutdownGrace());
        } finally {
            parts.closer().close();
        }
        log.info("[graceful-termination] apiserver is exiting");
    }

    private static void pause(Duration delay) {
        try {
            Thread.sleep(delay);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
