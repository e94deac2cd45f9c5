package io.jarnetes.etcd.server.v3rpc;

import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.AlarmType;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionRequest;
import io.jarnetes.etcd.proto.etcdserverpb.CompactionResponse;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.DeleteRangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeStreamResponse;
import io.jarnetes.etcd.proto.etcdserverpb.TxnRequest;
import io.jarnetes.etcd.proto.etcdserverpb.TxnResponse;
import io.jarnetes.etcd.server.apply.AuthGuard;
import io.jarnetes.etcd.server.apply.KvExecutor;
import io.jarnetes.etcd.server.apply.Quota;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.apply.Stores;
import io.jarnetes.etcd.server.apply.Txns;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.config.EtcdConfig.Compatibility;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.v3rpc.call.RangeReply;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import io.jarnetes.etcd.storage.auth.AuthInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The service KV. */
final class KvService extends KVGrpc.KVImplBase {
    private final Rpc rpc;
    private final EtcdMember member;
    private final Stores stores;
    private final KvExecutor kv;
    private final AuthGuard guard;
    private final RequestChecks checks;

    KvService(Rpc rpc) {
        this.rpc = rpc;
        this.member = rpc.member();
        this.stores = member.stores();
        this.kv =
                new KvExecutor(
                        stores.mvcc(),
                        stores.lessor(),
                        rpc.member().config().compatibility().applyRules());
        this.guard = new AuthGuard(stores.auth(), stores.lessor());
        this.checks =
                new RequestChecks(
                        member.config().limits().maxTxnOps(), member.config().compatibility());
    }

    /** The service's definition, in which ranges are answered without copying the stored pairs. */
    ServerServiceDefinition definition() {
        ServerServiceDefinition generated = bindService();
        List<ServerMethodDefinition<?, ?>> methods = new ArrayList<>(generated.getMethods());
        replace(
                methods,
                replying(KVGrpc.getRangeMethod(), false),
                ServerCalls.asyncUnaryCall(this::reply));
        if (member.config().compatibility().isAtLeast(Compatibility.V3_7)) {
            replace(
                    methods,
                    replying(KVGrpc.getRangeStreamMethod(), true),
                    ServerCalls.asyncServerStreamingCall(this::stream));
        }
        ServiceDescriptor.Builder descriptor = ServiceDescriptor.newBuilder(KVGrpc.SERVICE_NAME);
        descriptor.setSchemaDescriptor(generated.getServiceDescriptor().getSchemaDescriptor());
        methods.forEach(method -> descriptor.addMethod(method.getMethodDescriptor()));
        ServerServiceDefinition.Builder service =
                ServerServiceDefinition.builder(descriptor.build());
        methods.forEach(service::addMethod);
        return service.build();
    }

    private static MethodDescriptor<RangeRequest, RangeReply> replying(
            MethodDescriptor<RangeRequest, ?> method, boolean streamed) {
        return method.toBuilder(method.getRequestMarshaller(), new RangeReply.Marshaller(streamed))
                .build();
    }

    private static <Q, R> void replace(
            List<ServerMethodDefinition<?, ?>> methods,
            MethodDescriptor<Q, R> method,
            ServerCallHandler<Q, R> handler) {
        String name = method.getFullMethodName();
        methods.removeIf(one -> one.getMethodDescriptor().getFullMethodName().equals(name));
        methods.add(ServerMethodDefinition.create(method, handler));
    }

    /** Refuses the method before 3.7, where it doesn't exist, with Go's text. */
    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
        observer.onError(
                Status.UNIMPLEMENTED
                        .withDescription(
                                "unknown method RangeStream for service " + KVGrpc.SERVICE_NAME)
                        .asRuntimeException());
    }

    private void stream(RangeRequest request, StreamObserver<RangeReply> observer) {
        var call = (ServerCallStreamObserver<RangeReply>) observer;
        RangeStreamer streamer = new RangeStreamer(rpc, kv, request, call);
        rpc.answerFailure(
                observer,
                () -> {
                    rpc.requireVoter();
                    checks.rangeStream(request);
                    return this.<@Nullable Void>read(
                            request.getSerializable(),
                            true,
                            who -> guard.range(who, request),
                            allowed -> {
                                streamer.start(allowed);
                                return null;
                            });
                });
    }

    /** Sends the response while the read transaction is open, without copying the stored pairs. */
    private void reply(RangeRequest request, StreamObserver<RangeReply> observer) {
        rpc.answerFailure(
                observer,
                () -> {
                    requireServed(request);
                    return read(request, allowed -> reply(request, allowed, observer));
                });
    }

    private @Nullable Void reply(
            RangeRequest request, Runnable allowed, StreamObserver<RangeReply> observer) {
        long began = System.nanoTime();
        boolean read = false;
        try {
            kv.range(
                    request,
                    answer -> {
                        allowed.run();
                        observer.onNext(new RangeReply(member.header(answer.revision()), answer));
                    });
            read = true;
        } finally {
            member.metrics().range(read, began);
        }
        observer.onCompleted();
        return null;
    }

    CompletableFuture<RangeResponse> range(RangeRequest request) {
        requireServed(request);
        return read(request, allowed -> andThen(kv.range(request), allowed))
                .thenApply(r -> r.toBuilder().setHeader(rpc.header(r.getHeader())).build());
    }

    private <T extends @Nullable Object> CompletableFuture<T> read(
            RangeRequest request, Function<Runnable, T> work) {
        return member.metrics()
                .request(
                        "Range",
                        () ->
                                read(
                                        request.getSerializable(),
                                        new RangeCost(stores.mvcc().keys()).isLarge(request),
                                        who -> guard.range(who, request),
                                        work));
    }

    private void requireServed(RangeRequest request) {
        if (!request.getSerializable()) {
            rpc.requireVoter();
        }
        checks.range(request);
    }

    private static <T> T andThen(T result, Runnable allowed) {
        allowed.run();
        return result;
    }

    /**
     * Reads as soon as the stores are recent enough, and checks the caller's permissions at that
     * time.
     *
     * @param work does the read. Before it answers, it must run the given check, which fails if
     *     permissions have changed in the meantime
     */
    private <T extends @Nullable Object> CompletableFuture<T> read(
            boolean serializable,
            boolean large,
            Consumer<AuthInfo> check,
            Function<Runnable, T> work) {
        Caller caller = rpc.caller();
        Share share = rpc.share();
        Supplier<T> checked = () -> checked(caller, check, work);
        if (serializable) {
            return large
                    ? rpc.background(share, checked)
                    : CompletableFuture.completedFuture(checked.get());
        }
        return large
                ? member.linearizable().thenCompose(v -> rpc.background(share, checked))
                : member.linearizable(Rpc.here()).thenApply(v -> checked.get());
    }

    private <T extends @Nullable Object> T checked(
            Caller caller, Consumer<AuthInfo> check, Function<Runnable, T> work) {
        AuthInfo known = member.authInfo(caller);
        AuthInfo who = known == null ? AuthInfo.NONE : known;
        check.accept(who);
        return work.apply(() -> requireSameRights(who));
    }

    private void requireSameRights(AuthInfo who) {
        if (who.revision() != 0 && who.revision() != stores.auth().revision()) {
            throw ServerError.AUTH_OLD_REVISION.exception();
        }
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        rpc.answer(observer, () -> put(request));
    }

    private CompletableFuture<PutResponse> put(PutRequest request) {
        rpc.requireVoter();
        requireQuota(Quota.cost(request));
        checks.put(request);
        return rpc.propose(InternalRaftRequest.newBuilder().setPut(request), PutResponse.class)
                .thenApply(r -> r.toBuilder().setHeader(rpc.header(r.getHeader())).build());
    }

    /**
     * Refuses a request that exceeds the quota before it is proposed, and raises the alarm on all
     * members.
     */
    private void requireQuota(long cost) {
        if (!member.quota().allows(cost)) {
            member.raise(AlarmType.NOSPACE);
            throw ServerError.NO_SPACE.exception();
        }
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
        rpc.answer(observer, () -> deleteRange(request));
    }

    CompletableFuture<DeleteRangeResponse> deleteRange(DeleteRangeRequest request) {
        rpc.requireVoter();
        checks.deleteRange(request);
        return rpc.propose(
                        InternalRaftRequest.newBuilder().setDeleteRange(request),
                        DeleteRangeResponse.class)
                .thenApply(r -> r.toBuilder().setHeader(rpc.header(r.getHeader())).build());
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        rpc.answer(observer, () -> txn(request));
    }

    CompletableFuture<TxnResponse> txn(TxnRequest request) {
        rpc.requireVoter();
        requireQuota(member.quota().cost(request));
        checks.txn(request);
        CompletableFuture<TxnResponse> response;
        if (Txns.isReadOnly(request)) {
            response =
                    member.metrics()
                            .request(
                                    "ReadonlyTxn",
                                    () ->
                                            read(
                                                    Txns.isSerializable(request),
                                                    new RangeCost(stores.mvcc().keys())
                                                            .isLarge(request),
                                                    who -> guard.txn(who, request),
                                                    allowed ->
                                                            andThen(
                                                                    kv.readOnlyTxn(request),
                                                                    allowed)));
        } else if (Txns.readsPast(request)) {
            response = writeWithPast(request);
        } else {
            response =
                    rpc.propose(
                            InternalRaftRequest.newBuilder().setTxn(request), TxnResponse.class);
        }
        return response.thenApply(r -> r.toBuilder().setHeader(rpc.header(r.getHeader())).build());
    }

    /**
     * Proposes a transaction that writes and also reads at a certain revision. When upstream's
     * members apply a transaction for which they have no waiting client, they skip its ranges and
     * apply the rest. So a transaction that asks for a missing revision must be refused before the
     * proposal; otherwise the members would differ.
     */
    private CompletableFuture<TxnResponse> writeWithPast(TxnRequest request) {
        Caller caller = rpc.caller();
        Executor loop = Rpc.here();
        return member.linearizable(loop)
                .thenCompose(v -> {
                    AuthInfo who = member.authInfo(caller);
                    guard.txn(who == null ? AuthInfo.NONE : who, request);
                    kv.requireDoable(request);
                    return member.propose(
                            InternalRaftRequest.newBuilder().setTxn(request), caller, loop);
                })
                .thenApply(TxnResponse.class::cast);
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
        rpc.answer(
                observer,
                () -> {
                    rpc.requireVoter();
                    AuthRules.requireAdmin(member, rpc.caller());
                    return compact(request);
                });
    }

    private CompletableFuture<CompactionResponse> compact(CompactionRequest request) {
        CompletableFuture<CompactionResponse> done =
                rpc.propose(
                        InternalRaftRequest.newBuilder().setCompaction(request),
                        CompactionResponse.class);
        if (request.getPhysical()) {
            done = done.thenCompose(r -> member.compacted(request.getRevision()).thenApply(v -> r));
        }
        return done.thenApply(r -> r.toBuilder().setHeader(member.header()).build());
    }
}
