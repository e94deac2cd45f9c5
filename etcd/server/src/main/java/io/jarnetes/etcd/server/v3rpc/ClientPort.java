package io.jarnetes.etcd.server.v3rpc;

import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.config.EtcdConfig;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.config.MemberOptions;
import io.jarnetes.etcd.server.config.MemberOptions.Feature;
import io.jarnetes.etcd.server.gateway.Dialect;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.jarnetes.etcd.server.grpc.GrpcLimits;
import io.jarnetes.etcd.server.grpc.GrpcServer;
import io.jarnetes.etcd.server.grpc.PortTls;
import io.jarnetes.etcd.server.grpc.Traffic;
import io.jarnetes.etcd.server.http.HttpApi;
import io.jarnetes.etcd.server.http.SiteService;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import io.jarnetes.etcd.server.tasks.Downgrades;
import io.jarnetes.etcd.server.tasks.Leases;
import io.jarnetes.etcd.server.tasks.Reconfiguration;
import io.jarnetes.etcd.server.v3rpc.call.CallInterceptor;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.server.v3rpc.watch.LeaderLosses;
import io.jarnetes.etcd.server.v3rpc.watch.WatchService;
import java.io.IOException;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/** The port for clients: gRPC, and other HTTP on the same addresses, plain or TLS. */
public final class ClientPort implements AutoCloseable {
    private static final Duration GRACE = Duration.ofMillis(300);

    private final EtcdMember member;
    private final LeaderLosses losses = new LeaderLosses();
    private final List<ServerServiceDefinition> services;
    private final GrpcServer server;

    /**
     * @param http served on the same addresses; null if HTTP has separate addresses
     */
    public ClientPort(
            EtcdMember member,
            Leases leases,
            Reconfiguration reconfiguration,
            Downgrades downgrades,
            @Nullable HttpApi http,
            Log log) {
        this.member = member;
        Rpc rpc = new Rpc(member);
        HealthService health =
                new HealthService(
                        rpc, member.config().options().has(Feature.STOP_GRPC_SERVICE_ON_DEFRAG));
        KvService kv = new KvService(rpc);
        LeaseService lease = new LeaseService(rpc, leases);
        Sessions sessions = new Sessions(rpc, kv, lease);
        CallInterceptor interceptor = new CallInterceptor(member);
        this.services =
                Stream.of(
                                kv.definition(),
                                new WatchService(rpc, losses).bindService(),
                                lease.bindService(),
                                new ClusterService(rpc, reconfiguration).bindService(),
                                new MaintenanceService(rpc, health, downgrades).bindService(),
                                new AuthService(rpc).bindService(),
                                new ElectionService(sessions).bindService(),
                                new LockService(sessions).bindService(),
                                health.bindService())
                        .map(service -> ServerInterceptors.intercept(service, interceptor))
                        .toList();
        ServerMetrics metrics = member.metrics();
        // Create these 700 counters only when metrics are first requested, which saves time at the
        // start.
        metrics.beforeText(() -> services.forEach(interceptor::countFromZero));
        this.server =
                new GrpcServer(
                        member.runtime(),
                        services,
                        limits(member.config()),
                        new Traffic(metrics.clientReceivedBytes::add, metrics.clientSentBytes::add),
                        http == null ? null : new SiteService(http, false),
                        log);
    }

    private static GrpcLimits limits(EtcdConfig config) {
        MemberOptions.KeepAlive pings = config.options().keepAlive();
        return new GrpcLimits(
                        config.limits().maxMessageBytes(),
                        config.limits().maxConcurrentStreams(),
                        pings.minTime())
                .withKeepAlive(pings.interval(), pings.timeout());
    }

    /** Lets the HTTP API call these services too, unless {@code --enable-grpc-gateway} is off. */
    public void serveGateway(HttpApi api) {
        if (member.config().options().http().gateway()) {
            Dialect dialect =
                    member.config().compatibility() == Compatibility.V3_5 ? Dialect.V1 : Dialect.V2;
            api.serve(
                    new Gateway(services, member.config().limits().maxMessageBytes(), dialect),
                    ClientPort::commonName);
        }
    }

    /** The common name of the client's certificate; empty for none. */
    public static String commonName(SSLSession session) {
        return CallInterceptor.commonName(session);
    }

    /**
     * To be called once in each election time-out: ends streams that require a leader if there is
     * none.
     */
    public void checkLeader() {
        losses.check(member.hasLeader());
    }

    /**
     * Listens on one more address.
     *
     * @param tls null for plain connections
     * @return the port
     * @throws IOException if it can't listen on the address, or this object was closed in the
     *     meantime
     */
    public int listen(SocketAddress address, @Nullable PortTls tls) throws IOException {
        try {
            return server.listen(address, tls, member.config().options().reusePort());
        } catch (IOException e) {
            throw new IOException("listen tcp " + address + ": " + e.getMessage(), e);
        }
    }

    /**
     * Gives calls a moment to finish, then closes the connections, so that clients continue the
     * remaining calls on other members.
     */
    @Override
    public void close() {
        server.close(GRACE);
    }
}
