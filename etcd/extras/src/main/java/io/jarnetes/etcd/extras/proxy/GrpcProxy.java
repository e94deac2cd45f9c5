package io.jarnetes.etcd.extras.proxy;

import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.stub.ServerCalls;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseTimeToLiveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListResponse;
import io.jarnetes.etcd.proto.health.HealthGrpc;
import io.jarnetes.etcd.proto.v3electionpb.ElectionGrpc;
import io.jarnetes.etcd.proto.v3lockpb.LockGrpc;
import io.jarnetes.etcd.server.grpc.GrpcLimits;
import io.jarnetes.etcd.server.grpc.GrpcServer;
import io.jarnetes.etcd.server.grpc.PortTls;
import io.jarnetes.etcd.server.grpc.Traffic;
import io.jarnetes.etcd.server.http.HttpSite;
import io.jarnetes.etcd.server.http.SiteService;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.os.Platform;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The proxy's port with etcd's services. Most of them forward calls unchanged. */
final class GrpcProxy implements AutoCloseable {
    private final Members members;
    private final String advertised;
    private final @Nullable Registration registration;
    private final GrpcServer server;
    private final int port;

    /** The address, and the limits for its clients. */
    record Port(InetSocketAddress address, @Nullable Supplier<SslContext> tls, GrpcLimits limits) {}

    /**
     * @param advertised the URL that clients get when they ask for the members; empty to return the
     *     real members
     * @param registration the registration shared with other proxies; null for none
     * @throws IOException if it can't listen on the port
     */
    GrpcProxy(
            Members members,
            EtcdRuntime runtime,
            Namespace namespace,
            Ordering ordering,
            ProxyMetrics metrics,
            String advertised,
            @Nullable Registration registration,
            Port port,
            HttpSite http,
            Log log)
            throws IOException {
        this.members = members;
        this.advertised = advertised;
        this.registration = registration;
        RangeCache cache = new RangeCache();
        metrics.keys.from(cache::size);
        List<ServerServiceDefinition> services = new ArrayList<>();
        services.add(new KvProxy(members, namespace, cache, ordering, metrics).bindService());
        services.add(new WatchProxy(members, runtime.loops(), namespace, metrics).bindService());
        KeepAliveProxy keepAlives = new KeepAliveProxy(members);
        services.add(
                forwarded(
                        LeaseGrpc.getServiceDescriptor(),
                        Map.of(
                                LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName(),
                                ServerCalls.asyncBidiStreamingCall(keepAlives::leaseKeepAlive),
                                LeaseGrpc.getLeaseTimeToLiveMethod().getFullMethodName(),
                                new Relay<>(
                                        members,
                                        LeaseGrpc.getLeaseTimeToLiveMethod(),
                                        (LeaseTimeToLiveRequest request) -> request,
                                        namespace::out))));
        Map<String, ServerCallHandler<?, ?>> cluster = new HashMap<>();
        if (!advertised.isEmpty()) {
            cluster.put(
                    ClusterGrpc.getMemberListMethod().getFullMethodName(),
                    ServerCalls.asyncUnaryCall(
                            (MemberListRequest request,
                                    io.grpc.stub.StreamObserver<MemberListResponse> client) ->
                                    list(client)));
        }
        services.add(forwarded(ClusterGrpc.getServiceDescriptor(), cluster));
        for (ServiceDescriptor service :
                List.of(
                        MaintenanceGrpc.getServiceDescriptor(),
                        AuthGrpc.getServiceDescriptor(),
                        ElectionGrpc.getServiceDescriptor(),
                        LockGrpc.getServiceDescriptor(),
                        HealthGrpc.getServiceDescriptor())) {
            services.add(forwarded(service, Map.of()));
        }
        services.replaceAll(
                service -> ServerInterceptors.intercept(service, Members.interceptor()));
        server =
                new GrpcServer(
                        runtime,
                        services,
                        port.limits(),
                        Traffic.UNCOUNTED,
                        new SiteService(http, true),
                        log);
        try {
            this.port = server.listen(port.address(), PortTls.required(port.tls()), false);
        } catch (IOException e) {
            throw new IOException("listen tcp " + port.address() + ": bind: " + e.getMessage(), e);
        }
    }

    /**
     * A service whose calls are forwarded to the members unchanged.
     *
     * @param own the methods that are handled differently, by full name
     */
    private ServerServiceDefinition forwarded(
            ServiceDescriptor service, Map<String, ? extends ServerCallHandler<?, ?>> own) {
        ServerServiceDefinition.Builder definition = ServerServiceDefinition.builder(service);
        for (MethodDescriptor<?, ?> method : service.getMethods()) {
            add(definition, method, own.get(method.getFullMethodName()));
        }
        return definition.build();
    }

    @SuppressWarnings("unchecked") // each handler is stored by its own method's name
    private <Q, R> void add(
            ServerServiceDefinition.Builder definition,
            MethodDescriptor<Q, R> method,
            @Nullable ServerCallHandler<?, ?> own) {
        definition.addMethod(
                method,
                own == null
                        ? new Relay<>(members, method, request -> request, response -> response)
                        : (ServerCallHandler<Q, R>) own);
    }

    /** Answers with the proxies, so that clients that look for more members find proxies. */
    private void list(io.grpc.stub.StreamObserver<MemberListResponse> client) {
        Member self =
                Member.newBuilder()
                        .setName(Platform.current().hostName())
                        .addClientURLs(advertised)
                        .build();
        if (registration == null) {
            client.onNext(MemberListResponse.newBuilder().addMembers(self).build());
            client.onCompleted();
            return;
        }
        registration
                .proxies()
                .handle((found, failure) ->
                        failure != null || found.isEmpty() ? List.of(self) : found)
                .thenAccept(all -> {
                    client.onNext(MemberListResponse.newBuilder().addAllMembers(all).build());
                    client.onCompleted();
                });
    }

    int port() {
        return port;
    }

    @Override
    public void close() {
        server.close(Duration.ZERO);
    }
}
