package io.jarnetes.tests.etcd.mixed.cluster;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.StatusRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import java.net.URI;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One member's client port, without fail-over to others. */
public final class Endpoint implements AutoCloseable {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    /** The time-out of a call. Members themselves give up after seven seconds. */
    private static final long DEADLINE_SECONDS = 15;

    private final URI url;
    private final ManagedChannel channel;
    private @Nullable String token;

    Endpoint(String url) {
        this.url = URI.create(url);
        this.channel =
                NettyChannelBuilder.forAddress(this.url.getHost(), this.url.getPort())
                        .usePlaintext()
                        .maxInboundMessageSize(Integer.MAX_VALUE)
                        .build();
    }

    URI url() {
        return url;
    }

    /** Sets the token for later calls; null for none. */
    public synchronized void as(@Nullable String newToken) {
        token = newToken;
    }

    private synchronized <S extends AbstractStub<S>> S ready(S stub) {
        // Reconnect at once to a restarted member, without waiting for the back-off.
        channel.resetConnectBackoff();
        S bounded = stub.withDeadlineAfter(DEADLINE_SECONDS, TimeUnit.SECONDS);
        if (token == null) {
            return bounded;
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return bounded.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    public KVGrpc.KVBlockingStub kv() {
        return ready(KVGrpc.newBlockingStub(channel));
    }

    public LeaseGrpc.LeaseBlockingStub lease() {
        return ready(LeaseGrpc.newBlockingStub(channel));
    }

    public LeaseGrpc.LeaseStub leaseStream() {
        return ready(LeaseGrpc.newStub(channel));
    }

    public WatchGrpc.WatchStub watch() {
        return WatchGrpc.newStub(channel);
    }

    public AuthGrpc.AuthBlockingStub auth() {
        return ready(AuthGrpc.newBlockingStub(channel));
    }

    public ClusterGrpc.ClusterBlockingStub cluster() {
        return ready(ClusterGrpc.newBlockingStub(channel));
    }

    public MaintenanceGrpc.MaintenanceBlockingStub maintenance() {
        return ready(MaintenanceGrpc.newBlockingStub(channel));
    }

    public StatusResponse status() {
        return maintenance().status(StatusRequest.getDefaultInstance());
    }

    @Override
    public void close() {
        channel.shutdownNow();
    }

    @Override
    public String toString() {
        return url.toString();
    }
}
