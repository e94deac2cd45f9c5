package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.netty.channel.EventLoopGroup;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Proxies watches. New watches of the same keys are combined into one watch on the members, for
 * clients with the same rights.
 */
final class WatchProxy extends WatchGrpc.WatchImplBase {
    private record Wanted(String client, WatchCreateRequest request) {}

    private final Members members;
    private final EventLoopGroup loops;
    private final Namespace namespace;
    private final ProxyMetrics metrics;
    private final Map<Wanted, SharedWatch> shared = new ConcurrentHashMap<>();

    WatchProxy(Members members, EventLoopGroup loops, Namespace namespace, ProxyMetrics metrics) {
        this.members = members;
        this.loops = loops;
        this.namespace = namespace;
        this.metrics = metrics;
        metrics.watchers.from(
                () -> shared.values().stream().mapToInt(watch -> watch.size() - 1).sum());
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> client) {
        return new WatchStream(
                this, namespace, metrics, (ServerCallStreamObserver<WatchResponse>) client);
    }

    /**
     * Fails unless the current client may read the watch's keys now. A shared watch was checked
     * only when it began, and the client's token or rights may have ended since.
     */
    CompletableFuture<RangeResponse> permit(WatchCreateRequest asked) {
        ByteString all = ByteString.copyFrom(new byte[1]);
        boolean empty = asked.getKey().isEmpty();
        RangeRequest count =
                RangeRequest.newBuilder()
                        .setKey(empty ? all : asked.getKey())
                        .setRangeEnd(empty ? all : asked.getRangeEnd())
                        .setSerializable(true)
                        .setCountOnly(true)
                        .setLimit(1)
                        .build();
        return Registration.one(to -> KVGrpc.newStub(members).range(namespace.in(count), to));
    }

    /** Joins an existing watch, or begins a new one. */
    SharedWatch join(WatchCreateRequest asked, SharedWatch.Watcher watcher) {
        WatchCreateRequest request =
                asked.toBuilder()
                        .setKey(namespace.key(asked.getKey()))
                        .setRangeEnd(namespace.end(asked.getRangeEnd()))
                        .setProgressNotify(true)
                        .clearWatchId()
                        .clearFragment()
                        .build();
        if (request.getStartRevision() != 0) {
            SharedWatch own =
                    new SharedWatch(members, loops, Context.current().fork(), request, () -> {});
            own.join(watcher);
            return own;
        }
        Wanted wanted = new Wanted(Members.client(), request);
        while (true) {
            SharedWatch watch =
                    shared.computeIfAbsent(
                            wanted,
                            w ->
                                    new SharedWatch(
                                            members,
                                            loops,
                                            Members.sharedContext(),
                                            request,
                                            () -> shared.remove(w)));
            if (watch.join(watcher)) {
                return watch;
            }
            // The watch has ended in the meantime.
            shared.remove(wanted, watch);
        }
    }
}
