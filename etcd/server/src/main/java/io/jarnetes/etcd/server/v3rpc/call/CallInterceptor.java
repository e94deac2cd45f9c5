package io.jarnetes.etcd.server.v3rpc.call;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.jarnetes.base.metrics.Metrics.Counter;
import io.jarnetes.base.metrics.Metrics.Histogram;
import io.jarnetes.etcd.rpc.GrpcStatus;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.grpc.CallAttributes;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.jarnetes.etcd.server.metrics.ServerMetrics;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Handles every call first: identifies the caller, refuses calls that require a leader while there
 * is none, and counts.
 */
public final class CallInterceptor implements ServerInterceptor {
    private static final Context.Key<Present> PRESENT = Context.key("call");

    /** Clients choose their version, and each one becomes a series of a metric for good. */
    private static final int MAX_VERSIONS = 64;

    private static final int MAX_VERSION_CHARS = 64;

    private record Present(Caller caller, boolean requiresLeader, Share share) {}

    private final EtcdMember member;
    private final Statuses statuses;
    private final RequestStats stats;
    private final Set<String> versions = ConcurrentHashMap.newKeySet();
    private final Map<MethodDescriptor<?, ?>, MethodMetrics> methods = new ConcurrentHashMap<>();

    private record MethodMetrics(
            Counter started,
            Map<Status.Code, Counter> handled,
            String[] labels,
            Counter received,
            Counter sent,
            @Nullable Histogram seconds) {
        <Q> ServerCall.Listener<Q> counting(
                CallInterceptor.Counted<Q, ?> call, ServerCall.Listener<Q> listener) {
            return new SimpleForwardingServerCallListener<>(listener) {
                @Override
                public void onMessage(Q message) {
                    received.inc();
                    call.request = call.unary ? message : null;
                    super.onMessage(message);
                }

                @Override
                public void onCancel() {
                    call.countEnd(Status.Code.CANCELLED);
                    super.onCancel();
                }
            };
        }

        /**
         * The kind of call in the metric for clients, which doesn't distinguish the directions of
         * streams.
         */
        String kind() {
            return labels[2].equals("unary") ? "unary" : "stream";
        }
    }

    public CallInterceptor(EtcdMember member) {
        this.member = member;
        this.statuses = new Statuses(member.config().compatibility());
        this.stats = new RequestStats(member.log(), member.config().options().warningUnary());
    }

    /** The present caller; anonymous outside of a call. */
    static Caller caller() {
        Present present = PRESENT.get();
        return present == null ? Caller.ANONYMOUS : present.caller();
    }

    static Share share() {
        return Objects.requireNonNull(PRESENT.get(), "outside of a call").share();
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        MethodMetrics metrics = methods.computeIfAbsent(call.getMethodDescriptor(), this::metrics);
        metrics.started().inc();

        member.metrics().clientRequests.with(metrics.kind(), version(headers)).inc();
        Counted<Q, R> counted = new Counted<>(call, metrics);
        boolean requiresLeader = "true".equals(headers.get(MetadataKeys.HAS_LEADER));
        if (requiresLeader && !member.hasLeader()) {
            var refusal = statuses.status(ServerError.NO_LEADER);
            counted.close(refusal.getStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        Caller caller = caller(call, headers);
        Context context =
                Context.current()
                        .withValue(
                                PRESENT,
                                new Present(caller, requiresLeader, CallAttributes.share(call)));
        CompletableFuture<Void> known = member.tokenKnown(caller);
        if (known == null) {
            return metrics.counting(
                    counted, Contexts.interceptCall(context, counted, headers, next));
        }
        // The client logged in at a member that is slightly ahead of this one, so wait until this
        // member knows the token.
        HeldCall<Q> held = new HeldCall<>();
        known.whenCompleteAsync(
                (done, failure) -> {
                    if (counted.isCancelled()) {
                        return;
                    }
                    try {
                        held.begin(Contexts.interceptCall(context, counted, headers, next));
                    } catch (RuntimeException | Error e) {
                        // gRPC itself handles exceptions only for calls that begin at once.
                        counted.close(
                                Status.INTERNAL.withDescription(e.toString()), new Metadata());
                        member.supervisor().check(e);
                    }
                },
                Rpc.here());
        return metrics.counting(counted, held);
    }

    /** Whether this stream should end when its member loses the leader. */
    public static boolean requiresLeader() {
        Present present = PRESENT.get();
        return present != null && present.requiresLeader();
    }

    private String version(Metadata headers) {
        String version = headers.get(MetadataKeys.CLIENT_API_VERSION);
        if (version == null || version.length() > MAX_VERSION_CHARS) {
            return "unknown";
        }
        if (!versions.contains(version) && versions.size() < MAX_VERSIONS) {
            versions.add(version);
        }
        return versions.contains(version) ? version : "unknown";
    }

    private static Caller caller(ServerCall<?, ?> call, Metadata headers) {
        String token = headers.get(MetadataKeys.TOKEN);
        token = token == null ? headers.get(MetadataKeys.AUTHORIZATION) : token;
        SSLSession session = call.getAttributes().get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
        String name =
                session == null || headers.containsKey(MetadataKeys.GATEWAY)
                        ? ""
                        : commonName(session);
        return token == null && name.isEmpty()
                ? Caller.ANONYMOUS
                : new Caller(token == null ? "" : token, name);
    }

    public static String commonName(SSLSession session) {
        try {
            return CommonNames.of(session.getPeerCertificates());
        } catch (SSLPeerUnverifiedException e) {
            return "";
        }
    }

    private MethodMetrics metrics(MethodDescriptor<?, ?> method) {
        String type =
                switch (method.getType()) {
                    case UNARY, UNKNOWN -> "unary";
                    case CLIENT_STREAMING -> "client_stream";
                    case SERVER_STREAMING -> "server_stream";
                    case BIDI_STREAMING -> "bidi_stream";
                };
        String name = String.valueOf(method.getBareMethodName());
        String service = String.valueOf(method.getServiceName());
        ServerMetrics all = member.metrics();
        return new MethodMetrics(
                all.grpcStarted.with(name, service, type),
                new ConcurrentHashMap<>(),
                new String[] {name, service, type},
                all.grpcReceived.with(name, service, type),
                all.grpcSent.with(name, service, type),
                all.extensive() ? all.grpcHandling(name, service, type) : null);
    }

    private Counter handled(MethodMetrics metrics, Status.Code code) {
        String[] l = metrics.labels();
        return metrics.handled()
                .computeIfAbsent(
                        code,
                        c ->
                                member.metrics()
                                        .grpcHandled
                                        .with(GrpcStatus.goName(c), l[0], l[1], l[2]));
    }

    /**
     * Creates the counters of all methods with the value zero, like upstream. Otherwise a query
     * that subtracts finished calls from started ones would return nothing until both counters
     * exist.
     */
    public void countFromZero(ServerServiceDefinition service) {
        for (ServerMethodDefinition<?, ?> method : service.getMethods()) {
            MethodMetrics metrics =
                    methods.computeIfAbsent(method.getMethodDescriptor(), this::metrics);
            for (Status.Code code : Status.Code.values()) {
                handled(metrics, code);
            }
        }
    }

    private final class Counted<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final MethodMetrics metrics;
        private final long start = System.nanoTime();
        private final boolean unary;
        private @Nullable Q request;
        private boolean answered;
        private boolean ended;

        Counted(ServerCall<Q, R> call, MethodMetrics metrics) {
            super(call);
            this.metrics = metrics;
            this.unary = metrics.kind().equals("unary");
        }

        /** A service may still close a call that was cancelled; only the first end counts. */
        synchronized void countEnd(Status.Code code) {
            if (!ended) {
                ended = true;
                handled(metrics, code).inc();
            }
        }

        @Override
        public void sendMessage(R message) {
            metrics.sent().inc();
            answered = true;
            if (unary && stats.isDue(start)) {
                stats.log(delegate(), start, request, message);
            }
            super.sendMessage(message);
        }

        @Override
        public void close(Status status, Metadata trailers) {
            countEnd(status.getCode());
            if (metrics.seconds() != null) {
                metrics.seconds().observeSince(start);
            }
            if (unary && !answered && stats.isDue(start)) {
                stats.log(delegate(), start, request, null);
            }
            super.close(status, trailers);
        }
    }
}
