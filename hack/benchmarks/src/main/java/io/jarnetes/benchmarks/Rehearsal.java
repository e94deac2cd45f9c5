package io.jarnetes.benchmarks;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.base.NettyTransport;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The training run for etcd's start-up cache: it makes each kind of request that clients send to a
 * member, often enough for the cache to get their profiles. The launcher's {@code Recipes} calls it
 * with the client port of a lone member, and then those of a cluster.
 */
final class Rehearsal {
    private static final int CONNECTIONS = 12;
    private static final int CLIENTS = 48;
    private static final int ROUNDS = 4;
    private static final int OPERATIONS = 700;
    private static final long LEASE = 1;

    /** With few clients nothing is batched, so the code that runs once for a batch gets hot. */
    private static final int FEW_CLIENTS = 4;

    private Rehearsal() {}

    public static void main(String[] args) throws Exception {
        var loops = new MultiThreadIoEventLoopGroup(1, NettyTransport.ioHandlers());
        List<Integer> ports = Stream.of(args).map(Integer::valueOf).toList();
        List<Workload> all =
                List.of(
                        Workload.put(),
                        withHeaders(Workload.put()),
                        withHeaders(Workload.get(false)),
                        Workload.get(false),
                        Workload.get(true),
                        Workload.range(10),
                        Workload.txn(),
                        Workload.lease(),
                        renewal());
        Workload mixed =
                (channel, random, done) ->
                        all.get(random.nextInt(all.size())).start(channel, random, done);
        try (Connections connections = new Connections(loops, ports, CONNECTIONS)) {
            // Only one member is known to be ready. The training ends a wait that leads nowhere.
            for (int i = 0; i < CONNECTIONS; i++) {
                KVGrpc.newBlockingStub(connections.get(i))
                        .withWaitForReady()
                        .put(Workload.put(Workload.key(i), Workload.key(i)));
            }
            // The lone member and the cluster each need the lease.
            for (int i = 0; i < 2; i++) {
                LeaseGrpc.newBlockingStub(connections.get(i))
                        .leaseGrant(
                                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(3600).build());
            }
            // A profile ends when its method is compiled, so the kinds of requests take turns.
            for (int round = 0; round < ROUNDS; round++) {
                Load.run(mixed, connections, FEW_CLIENTS, OPERATIONS);
                for (Workload workload : all) {
                    Load.run(workload, connections, CLIENTS, OPERATIONS);
                }
                WatchLoad.start(connections, CONNECTIONS).close();
            }
        }
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }

    /** A stream with one renewal, which a follower passes on to its leader. */
    private static Workload renewal() {
        String name = LeaseGrpc.getLeaseKeepAliveMethod().getFullMethodName();
        var method = Rpcs.GRANT.toBuilder().setFullMethodName(name).build();
        byte[] request = LeaseKeepAliveRequest.newBuilder().setID(LEASE).build().toByteArray();
        return (channel, random, done) -> Rpcs.call(channel, method, request, done);
    }

    /** Adds what etcd's Go library sends: its version, and usually a deadline. */
    private static Workload withHeaders(Workload workload) {
        Metadata version = new Metadata();
        version.put(MetadataKeys.CLIENT_API_VERSION, "3.5");
        List<ClientInterceptor> headers =
                List.of(MetadataUtils.newAttachHeadersInterceptor(version), new WithDeadline());
        return (channel, random, done) ->
                workload.start(ClientInterceptors.intercept(channel, headers), random, done);
    }

    private static final class WithDeadline implements ClientInterceptor {
        @Override
        public <Q, R> ClientCall<Q, R> interceptCall(
                MethodDescriptor<Q, R> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withDeadlineAfter(10, TimeUnit.MINUTES));
        }
    }
}
