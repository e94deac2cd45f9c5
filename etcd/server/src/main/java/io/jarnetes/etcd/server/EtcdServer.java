package io.jarnetes.etcd.server;

import io.jarnetes.base.ServerTime;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Failures;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.boot.BootState;
import io.jarnetes.etcd.server.boot.Bootstrap;
import io.jarnetes.etcd.server.boot.DataDirectory;
import io.jarnetes.etcd.server.boot.StoreOpener;
import io.jarnetes.etcd.server.config.BootException;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.server.http.HttpApi;
import io.jarnetes.etcd.server.http.V2Routes;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.member.MemberCore;
import io.jarnetes.etcd.server.member.MetricSources;
import io.jarnetes.etcd.server.member.PeerMessages;
import io.jarnetes.etcd.server.member.RemovedException;
import io.jarnetes.etcd.server.member.RequestIds;
import io.jarnetes.etcd.server.metrics.NetworkMetrics;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.metrics.Statistics;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.net.PeerHttpClient;
import io.jarnetes.etcd.server.peer.PeerServer;
import io.jarnetes.etcd.server.peer.PeerTransport;
import io.jarnetes.etcd.server.peer.protocol.PeerConfig;
import io.jarnetes.etcd.server.tasks.AutoCompactor;
import io.jarnetes.etcd.server.tasks.BackgroundTasks;
import io.jarnetes.etcd.server.tasks.CorruptionChecker;
import io.jarnetes.etcd.server.tasks.Downgrades;
import io.jarnetes.etcd.server.tasks.Leases;
import io.jarnetes.etcd.server.tasks.PeerClient;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.server.tasks.Versions;
import io.jarnetes.etcd.server.tls.ServedTls;
import io.jarnetes.etcd.server.v3rpc.ClientPort;
import io.jarnetes.etcd.storage.disk.Disk;
import io.jarnetes.etcd.storage.membership.Member;
import io.jarnetes.etcd.storage.v2store.V2Store;
import io.jarnetes.net.Urls;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A running member. Started by {@link #start}, it serves clients once {@link #ready} completes, and
 * ends by {@link #close} or by itself, which {@link #failure} reports.
 */
public final class EtcdServer implements AutoCloseable {
    /** The message under which a {@link #failure} is logged. */
    public static final String FATAL_ERROR = "the member stops because of a fatal error";

    private static final long HAND_OVER_MILLIS = 500;

    private final EtcdConfig config;
    private final EtcdRuntime runtime;
    private final Supervisor supervisor;
    private final Log log;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private final AtomicBoolean closed = new AtomicBoolean();
    private final BootState boot;
    private final MemberPorts ports;
    private final EtcdMember member;
    private final MemberCore core;
    private final Leases leases;
    private final Reconfiguration reconfiguration;
    private final CorruptionChecker checker;
    private final BackgroundTasks tasks;
    private final Statistics statistics;
    private final PeerTransport transport;
    private final PeerServer peerServer;

    /** Creates all parts of the member without starting any of them. */
    private EtcdServer(
            EtcdConfig config,
            EtcdRuntime runtime,
            ServerTime time,
            Disk disk,
            ServedTls tls,
            PeerClient peerClient,
            StoreOpener opener,
            BootState boot,
            Log log) {
        this.config = config;
        this.runtime = runtime;
        ports = new MemberPorts(config, runtime, tls, log);
        this.boot = boot;
        this.log = log;
        supervisor = new Supervisor(log, this::failed);
        Quota quota =
                new Quota(
                        boot.stores(),
                        config.storage().quotaBytes(),
                        config.compatibility().applyRules());
        ServerMetrics metrics =
                new ServerMetrics(
                        config.metricsExtensive(),
                        config.compatibility(),
                        Ids.hex(boot.memberId()));
        RequestIds ids = new RequestIds(boot.memberId(), System.currentTimeMillis());
        core = new MemberCore(config, boot, opener, runtime, ids, quota, metrics, supervisor, log);
        member =
                new EtcdMember(
                        config, boot.stores(), core, ids, quota, metrics, runtime, supervisor, log);
        MetricSources.connect(metrics, member);
        leases = new Leases(member, peerClient);
        statistics = new Statistics(boot.memberId());
        transport =
                new PeerTransport(
                        new PeerConfig(
                                boot.memberId(),
                                boot.clusterId(),
                                config.compatibility().version(),
                                config.urls().advertisePeer(),
                                tls.dialling()),
                        new PeerMessages(member, statistics),
                        runtime.peerLoops(),
                        new NetworkMetrics(metrics.registry(), boot.memberId(), statistics),
                        supervisor,
                        log);
        quota.heed(transport::peerVersions);
        reconfiguration = new Reconfiguration(member, transport, peerClient, Clock.systemUTC());
        peerServer =
                new PeerServer(
                        transport,
                        ReceivedSnapshot.factory(disk, boot.snapshotter()),
                        new PeerEndpoints(member, leases).byPath(reconfiguration),
                        config.options().reusePort());
        checker = new CorruptionChecker(member, peerClient, log);
        tasks =
                new BackgroundTasks(
                        member,
                        new Versions(member, peerClient, log),
                        new AutoCompactor(member, log),
                        checker,
                        time,
                        log);
        core.attach(member, tasks);
    }

    /**
     * Starts a member on the machine's file system.
     *
     * @param runtime shared with other members of the process, and not closed with this one
     * @throws BootException if configuration and files don't match
     * @throws IOException if it can't listen on an address
     */
    public static EtcdServer start(EtcdConfig config, EtcdRuntime runtime, Log log)
            throws IOException {
        return start(config, runtime, new ServerTime(), V2Routes.Factory.NONE, log);
    }

    /**
     * Starts a member with another clock for its leases, or with API v2.
     *
     * @param time the clock by which leases expire
     */
    public static EtcdServer start(
            EtcdConfig config,
            EtcdRuntime runtime,
            ServerTime time,
            V2Routes.Factory v2Routes,
            Log log)
            throws IOException {
        MemberPorts.requireFree(config);
        // All certificates are read here, so that mistakes are reported at once, before anything of
        // a new member is written to disk.
        ServedTls tls = ServedTls.of(config);
        PeerClient peerClient =
                new PeerClient(new PeerHttpClient(runtime.peerLoops(), tls.dialling()));
        Disk disk = Disk.real();
        boolean initialized = DataDirectory.isInitialized(config);
        Bootstrap bootstrap = new Bootstrap(config, disk, peerClient, time::nanoTime, log);
        BootState boot = bootstrap.boot();
        EtcdServer server;
        try {
            server =
                    new EtcdServer(
                            config,
                            runtime,
                            time,
                            disk,
                            tls,
                            peerClient,
                            bootstrap.opener(),
                            boot,
                            log);
        } catch (RuntimeException | Error e) {
            bootstrap.giveUp(e);
            throw e;
        }
        boolean begun = false;
        try {
            server.begin(initialized, v2Routes);
            begun = true;
        } finally {
            if (!begun) {
                server.close();
            }
        }
        return server;
    }

    private void begin(boolean initialized, V2Routes.Factory v2Routes) throws IOException {
        if (initialized && config.options().has(Feature.INITIAL_CORRUPT_CHECK)) {
            checker.initial();
        }
        ports.peers(peerServer);
        startCore();
        HttpApi http = httpApi(v2Routes);
        ports.metrics(http);
        ClientPort clients = clientPort(http);
        ports.closeLater(clients);
        tasks.every("leader check", config.timing().election().toMillis(), clients::checkLeader);
        tasks.publish()
                .thenRunAsync(() -> serve(clients, http), runtime.commits())
                .exceptionally(e -> {
                    failed(e);
                    return null;
                });
    }

    private void startCore() {
        for (Member remote : boot.remotes()) {
            List<URI> urls = remote.peerUrls().stream().map(Urls::ofMember).toList();
            transport.addRemote(remote.id(), urls);
        }
        transport.start();
        core.start(
                transport,
                state -> {
                    statistics.leadership(state.raftState(), state.lead());
                    tasks.leadership(state);
                });
        tasks.start();
    }

    private HttpApi httpApi(V2Routes.Factory v2Routes) {
        V2Store v2 = member.stores().v2();
        if (v2 == null || config.v2() != MemberOptions.V2Api.SERVED) {
            return new HttpApi(member, null);
        }
        return new HttpApi(
                member,
                v2Routes.create(member, v2, statistics, reconfiguration, ClientPort::commonName));
    }

    private ClientPort clientPort(HttpApi http) {
        boolean apart = !config.urls().listenClientHttp().isEmpty();
        ClientPort port =
                new ClientPort(
                        member,
                        leases,
                        reconfiguration,
                        new Downgrades(member),
                        apart ? null : http,
                        log);
        port.serveGateway(http);
        return port;
    }

    private void serve(ClientPort port, HttpApi http) {
        try {
            ports.clients(port, http);
            log.info("ready to serve client requests");
            ready.complete(null);
        } catch (IOException e) {
            failed(e);
        }
    }

    private void failed(Throwable cause) {
        if (closed.get()) {
            return;
        }
        try {
            log(cause);
        } finally {
            // Complete the futures even if there isn't enough memory to log the failure.
            ready.completeExceptionally(cause);
            failure.complete(cause);
        }
    }

    private void log(Throwable cause) {
        if (cause instanceof RemovedException) {
            log.warn("server error", "error", cause.getMessage());
            log.warn("data-dir used by this member must be removed");
        } else {
            log.log(Log.Level.FATAL, FATAL_ERROR, "error", cause);
        }
    }

    /** Completes when the member serves clients; fails if it ends before that. */
    public CompletableFuture<Void> ready() {
        return ready;
    }

    /** Completes if the member can't go on; the caller must then close it. */
    public CompletableFuture<Throwable> failure() {
        return failure;
    }

    /** The member as services see it. */
    public EtcdMember member() {
        return member;
    }

    /** The number of other members that are connected. */
    int activePeers() {
        return transport.activePeers();
    }

    /**
     * Transfers leadership, gives open calls a moment to finish, commits and closes everything. May
     * be called twice.
     */
    @Override
    public void close() {
        if (!closed.compareAndSet(false, true)) {
            return;
        }
        runtime.probe().stopping();
        log.info("closing etcd server", "name", config.name());
        handOver();
        tasks.close();
        ports.close();
        transport.close();
        core.close();
        ready.completeExceptionally(new IllegalStateException("the member was closed"));
        log.info("closed etcd server", "name", config.name());
    }

    private void handOver() {
        if (!member.isLeader() || failure.isDone() || runtime.probe().isKilled()) {
            return;
        }
        OptionalLong target = longestConnected();
        if (target.isEmpty()) {
            return;
        }
        try {
            member.moveLeader(target.getAsLong()).get(HAND_OVER_MILLIS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            log.warn(
                    "leadership transfer failed",
                    "local-member-id",
                    Ids.hex(member.memberId()),
                    "error",
                    e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * The member that has been connected for longest, because it is the most likely to stay
     * connected. Upstream makes the same choice.
     */
    private OptionalLong longestConnected() {
        Duration longest = Duration.ZERO;
        OptionalLong found = OptionalLong.empty();
        for (Member other : member.stores().cluster().votingMembers()) {
            Duration active = transport.activeFor(other.id());
            if (active != null && active.compareTo(longest) > 0) {
                longest = active;
                found = OptionalLong.of(other.id());
            }
        }
        return found;
    }

    /** Blocks until {@link #ready} completes or the thread is interrupted. */
    public void awaitReady(long timeoutMillis) throws TimeoutException {
        try {
            ready.get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new TimeoutException(
                    "member " + config.name() + " was not ready after " + timeoutMillis + " ms");
        } catch (ExecutionException e) {
            throw new BootException("the member did not become ready: " + Failures.text(e), e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
