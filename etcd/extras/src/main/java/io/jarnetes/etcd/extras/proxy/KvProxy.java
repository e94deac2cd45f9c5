package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionResponse;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RequestOp;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import java.util.List;
import java.util.function.Function;

/**
 * Reads, writes and transactions. Serializable ranges, which may be stale, are answered from the
 * cache.
 */
final class KvProxy extends KVGrpc.KVImplBase implements BindableService {
    private final Members members;
    private final Namespace namespace;
    private final RangeCache cache;
    private final Ordering ordering;
    private final ProxyMetrics metrics;

    KvProxy(
            Members members,
            Namespace namespace,
            RangeCache cache,
            Ordering ordering,
            ProxyMetrics metrics) {
        this.ordering = ordering;
        this.members = members;
        this.namespace = namespace;
        this.cache = cache;
        this.metrics = metrics;
    }

    private KVGrpc.KVStub members() {
        return KVGrpc.newStub(members);
    }

    /** Forwards a response. Runs {@code done} before that, also after a failure. */
    private static <R> StreamObserver<R> to(
            StreamObserver<R> client, Function<R, R> outer, Runnable done) {
        return new StreamObserver<>() {
            @Override
            public void onNext(R response) {
                done.run();
                client.onNext(outer.apply(response));
            }

            @Override
            public void onError(Throwable failure) {
                // The write may have succeeded although the call failed.
                done.run();
                client.onError(failure);
            }

            @Override
            public void onCompleted() {
                client.onCompleted();
            }
        };
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> client) {
        RangeRequest inner = namespace.in(request);
        String who = Members.client();
        RangeResponse known = request.getSerializable() ? cache.get(who, inner) : null;
        if (known != null) {
            metrics.hits.inc();
            client.onNext(namespace.out(known));
            client.onCompleted();
            return;
        }
        if (request.getSerializable()) {
            metrics.misses.inc();
        }
        long before = cache.changes();
        ordering.ask(
                to -> members().range(inner, to),
                response -> response.getHeader().getRevision(),
                to(
                        client,
                        response -> {
                            cache.put(who, inner, response, before);
                            return namespace.out(response);
                        },
                        () -> {}));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> client) {
        PutRequest inner = namespace.in(request);
        Runnable done = () -> cache.changed(inner.getKey(), ByteString.EMPTY);
        members().put(inner, to(client, namespace::out, done));
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> client) {
        DeleteRangeRequest inner = namespace.in(request);
        Runnable done = () -> cache.changed(inner.getKey(), inner.getRangeEnd());
        members().deleteRange(inner, to(client, namespace::out, done));
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> client) {
        TxnRequest inner = namespace.in(request);
        // Only reads are ever repeated here: the response of a write always has the newest
        // revision.
        ordering.ask(
                to -> members().txn(inner, to),
                response -> response.getHeader().getRevision(),
                to(client, namespace::out, () -> changed(inner)));
    }

    /** Notes the keys that both branches may change, regardless of which was executed. */
    private void changed(TxnRequest txn) {
        // A client whose compare has failed reads again, and must not get the same stale value.
        txn.getCompareList()
                .forEach(compare -> cache.changed(compare.getKey(), compare.getRangeEnd()));
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp op : branch) {
                switch (op.getRequestCase()) {
                    case REQUEST_PUT ->
                            cache.changed(op.getRequestPut().getKey(), ByteString.EMPTY);
                    case REQUEST_DELETE_RANGE ->
                            cache.changed(
                                    op.getRequestDeleteRange().getKey(),
                                    op.getRequestDeleteRange().getRangeEnd());
                    case REQUEST_TXN -> changed(op.getRequestTxn());
                    case REQUEST_RANGE, REQUEST_NOT_SET -> {}
                }
            }
        }
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> client) {
        Runnable done = () -> cache.compacted(request.getRevision());
        members().compact(request, to(client, response -> response, done));
    }
}
