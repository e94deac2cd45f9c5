package io.jarnetes.etcd.extras.discovery;

import com.google.protobuf.ByteString;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.AbstractBlockingStub;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.AuthenticateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.etcd.proto.etcdserverpb.WatchCreateRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchRequest;
import io.jarnetes.etcd.proto.etcdserverpb.WatchResponse;
import io.jarnetes.etcd.proto.mvccpb.KeyValue;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.config.BootException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Members register in another etcd cluster, below {@code /_etcd/registry/TOKEN/members}; the
 * cluster's size must already be in {@code /_etcd/registry/TOKEN/_config/size}.
 */
final class TokenDiscovery extends Registry {
    private static final String PREFIX = "/_etcd/registry/";

    private final Channel service;
    private final Login login;
    private final String token;
    private final Duration timeout;
    private final Waiter waiter;

    /**
     * @param timeout of a request
     */
    TokenDiscovery(
            Channel service, Login login, String token, Duration timeout, Waiter waiter, Log log) {
        super(waiter, log);
        this.service = service;
        this.login = login;
        this.token = token;
        this.timeout = timeout;
        this.waiter = waiter;
    }

    /**
     * The user that registers.
     *
     * @param user empty for nobody
     */
    record Login(String user, String password) {}

    /** A channel to the cluster that authenticates as the user. */
    private Channel cluster() {
        if (login.user().isEmpty()) {
            return service;
        }
        AuthenticateRequest request =
                AuthenticateRequest.newBuilder()
                        .setName(login.user())
                        .setPassword(login.password())
                        .build();
        Metadata headers = new Metadata();
        headers.put(
                MetadataKeys.TOKEN,
                answered(() -> timed(AuthGrpc.newBlockingStub(service)).authenticate(request))
                        .getToken());
        return ClientInterceptors.intercept(
                service, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private <S extends AbstractBlockingStub<S>> S timed(S stub) {
        return stub.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
    }

    private static <T> T answered(Supplier<T> call) {
        try {
            return call.get();
        } catch (StatusRuntimeException e) {
            throw new SilentException(e);
        }
    }

    private ByteString key(String rest) {
        return ByteString.copyFromUtf8(PREFIX + token + rest);
    }

    private RangeResponse range(RangeRequest.Builder request) {
        return answered(() -> timed(KVGrpc.newBlockingStub(cluster())).range(request.build()));
    }

    @Override
    int size() {
        List<KeyValue> found =
                range(RangeRequest.newBuilder().setKey(key("/_config/size"))).getKvsList();
        if (found.isEmpty()) {
            throw new BootException("discovery: size key not found");
        }
        return size(found.getFirst().getValue().toStringUtf8());
    }

    @Override
    State state() {
        // In ASCII, "0" follows "/", so this range has all keys below "members/".
        RangeResponse all =
                range(
                        RangeRequest.newBuilder()
                                .setKey(key("/members/"))
                                .setRangeEnd(key("/members0")));
        int name = key("/members/").size();
        return new State(
                all.getKvsList().stream()
                        .sorted(Comparator.comparingLong(KeyValue::getCreateRevision))
                        .map(kv ->
                                new Registered(
                                        kv.getKey().substring(name).toStringUtf8(),
                                        kv.getValue().toStringUtf8().strip()))
                        .filter(member -> member.urls().contains("="))
                        .toList(),
                all.getHeader().getRevision());
    }

    @Override
    void register(Registered member) {
        PutRequest put =
                PutRequest.newBuilder()
                        .setKey(key("/members/" + member.id()))
                        .setValue(ByteString.copyFromUtf8(member.urls()))
                        .build();
        answered(() -> timed(KVGrpc.newBlockingStub(cluster())).put(put));
    }

    @Override
    void awaitChange(long since) {
        CompletableFuture<Void> changed = new CompletableFuture<>();
        StreamObserver<WatchRequest> watch =
                WatchGrpc.newStub(cluster())
                        .watch(
                                new StreamObserver<>() {
                                    @Override
                                    public void onNext(WatchResponse response) {
                                        if (response.getEventsCount() > 0
                                                || response.getCanceled()) {
                                            changed.complete(null);
                                        }
                                    }

                                    @Override
                                    public void onError(Throwable failure) {
                                        changed.completeExceptionally(failure);
                                    }

                                    @Override
                                    public void onCompleted() {
                                        changed.complete(null);
                                    }
                                });
        watch.onNext(
                WatchRequest.newBuilder()
                        .setCreateRequest(
                                WatchCreateRequest.newBuilder()
                                        .setKey(key("/members/"))
                                        .setRangeEnd(key("/members0"))
                                        .setStartRevision(since + 1))
                        .build());
        try {
            if (!waiter.await(changed)) {
                throw new SilentException(changed.exceptionNow());
            }
        } finally {
            watch.onError(Status.CANCELLED.asException());
        }
    }
}
