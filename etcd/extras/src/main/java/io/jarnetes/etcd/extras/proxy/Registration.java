package io.jarnetes.etcd.extras.proxy;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrantResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import io.jarnetes.os.Platform;
import io.jarnetes.text.JsonQuote;
import io.netty.channel.EventLoopGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@code --resolver-prefix}: keeps a key for each running proxy, in the format of upstream's
 * proxies, so that clients that ask for the members get all proxies.
 */
final class Registration implements AutoCloseable {
    private static final long RETRY_MILLIS = 1_000;
    private static final long STOP_MILLIS = 1_000;
    private static final int RENEWALS = 3;
    private static final JsonMapper JSON = JsonMapper.shared();

    private final Members members;
    private final EventLoopGroup loops;
    private final Namespace namespace;
    private final String prefix;
    private final String address;
    private final long ttlSeconds;
    private final Log log;
    private volatile long lease;
    private volatile boolean closed;

    Registration(
            Members members,
            EventLoopGroup loops,
            Namespace namespace,
            String prefix,
            String address,
            long ttlSeconds,
            Log log) {
        this.members = members;
        this.loops = loops;
        this.namespace = namespace;
        this.prefix = prefix;
        this.address = address;
        this.ttlSeconds = ttlSeconds;
        this.log = log;
    }

    /** The single response of a call, as a future. */
    static <R> CompletableFuture<R> one(Consumer<StreamObserver<R>> call) {
        CompletableFuture<R> future = new CompletableFuture<>();
        call.accept(
                new StreamObserver<>() {
                    @Override
                    public void onNext(R response) {
                        future.complete(response);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        future.completeExceptionally(failure);
                    }

                    @Override
                    public void onCompleted() {}
                });
        return future;
    }

    void start() {
        LeaseGrantRequest grant = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        Registration.<LeaseGrantResponse>one(to -> LeaseGrpc.newStub(members).leaseGrant(grant, to))
                .thenCompose(granted -> {
                    lease = granted.getID();
                    return put();
                })
                .whenComplete((done, failure) -> {
                    if (failure == null) {
                        log.info(
                                "registered session with lease",
                                "addr",
                                address,
                                "lease-ttl",
                                ttlSeconds);
                        later(ttlSeconds * 1000 / RENEWALS, this::renew);
                    } else {
                        log.warn("failed to create a session", "error", failure);
                        later(RETRY_MILLIS, this::start);
                    }
                });
    }

    private CompletableFuture<Object> put() {
        StringBuilder name = new StringBuilder("{\"name\":");
        JsonQuote.append(name, Platform.current().hostName());
        StringBuilder value = new StringBuilder("{\"Op\":0,\"Addr\":");
        JsonQuote.append(value, address);
        JsonQuote.append(value.append(",\"Metadata\":"), name.append('}').toString());
        PutRequest put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix + "/" + address))
                        .setValue(ByteString.copyFromUtf8(value.append('}').toString()))
                        .setLease(lease)
                        .build();
        return Registration.<io.jarnetes.etcd.proto.etcdserverpb.PutResponse>one(
                        to -> KVGrpc.newStub(members).put(namespace.in(put), to))
                .thenApply(done -> done);
    }

    private void later(long millis, Runnable what) {
        if (!closed && !loops.isShuttingDown()) {
            Runnable unlessClosed =
                    () -> {
                        if (!closed) {
                            what.run();
                        }
                    };
            loops.schedule(unlessClosed, millis, TimeUnit.MILLISECONDS);
        }
    }

    private void renew() {
        Registration.<LeaseKeepAliveResponse>one(
                        to -> {
                            StreamObserver<LeaseKeepAliveRequest> stream =
                                    LeaseGrpc.newStub(members).leaseKeepAlive(to);
                            stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(lease).build());
                            stream.onCompleted();
                        })
                .whenComplete((renewed, failure) -> {
                    if (failure == null && renewed.getTTL() > 0) {
                        later(ttlSeconds * 1000 / RENEWALS, this::renew);
                    } else {
                        log.warn("session expired; creating a new session to rejoin");
                        later(RETRY_MILLIS, this::start);
                    }
                });
    }

    /** All proxies with this prefix, as members of a cluster. */
    CompletableFuture<List<Member>> proxies() {
        ByteString from = ByteString.copyFromUtf8(prefix + "/");
        RangeRequest all =
                namespace.in(
                        RangeRequest.newBuilder()
                                .setKey(from)
                                .setRangeEnd(Namespace.after(from))
                                .setSerializable(true)
                                .build());
        return Registration.<RangeResponse>one(to -> KVGrpc.newStub(members).range(all, to))
                .thenApply(found -> {
                    List<Member> proxies = new ArrayList<>();
                    found.getKvsList().forEach(kv -> add(proxies, kv.getValue().toByteArray()));
                    return proxies;
                });
    }

    private void add(List<Member> proxies, byte[] value) {
        try {
            JsonNode update = JSON.readTree(value);
            String metadata = update.path("Metadata").asString("{}");
            proxies.add(
                    Member.newBuilder()
                            .setName(JSON.readTree(metadata).path("name").asString(""))
                            .addClientURLs(update.path("Addr").asString(""))
                            .build());
        } catch (JacksonException e) {
            log.warn("unmarshal endpoint update failed", "error", e.getMessage());
        }
    }

    /** Removes the proxy's key, so that clients learn at once that it is gone. */
    @Override
    public void close() {
        closed = true;
        if (lease != 0) {
            LeaseRevokeRequest revoke = LeaseRevokeRequest.newBuilder().setID(lease).build();
            Registration.<io.jarnetes.etcd.proto.etcdserverpb.LeaseRevokeResponse>one(
                            to -> LeaseGrpc.newStub(members).leaseRevoke(revoke, to))
                    .handle((done, failure) -> done)
                    .completeOnTimeout(null, STOP_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }
}
