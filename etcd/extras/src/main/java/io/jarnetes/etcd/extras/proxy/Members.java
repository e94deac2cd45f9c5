package io.jarnetes.etcd.extras.proxy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.jarnetes.etcd.client.grpc.Address;
import io.jarnetes.etcd.client.grpc.DialOptions;
import io.jarnetes.etcd.client.grpc.Endpoints;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.rpc.wire.Silence;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.grpc.CallAttributes;
import io.netty.channel.EventLoopGroup;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Calls the members in turn. A client's credentials are sent along with the calls made for it. */
public final class Members extends Channel implements AutoCloseable {
    /**
     * The metadata that members use: the token, under both of its names, and whether a leader is
     * required.
     */
    private static final List<Metadata.Key<String>> FORWARDED =
            List.of(MetadataKeys.TOKEN, MetadataKeys.AUTHORIZATION, MetadataKeys.HAS_LEADER);

    private static final Context.Key<Metadata> CLIENT = Context.key("what the client said");

    private static final Context.Key<@Nullable Share> SHARE = Context.key("the client's memory");

    private final Endpoints endpoints;
    private final @Nullable Forwarding forwarding;

    /** Calls fail at once while no member can be reached. */
    public Members(List<Backend> backends, DialOptions options, EventLoopGroup loops) {
        this(backends, options, loops, null);
    }

    Members(
            List<Backend> backends,
            DialOptions options,
            EventLoopGroup loops,
            @Nullable Forwarding forwarding) {
        this.forwarding = forwarding;
        boolean secure = options.tls() != null;
        endpoints =
                new Endpoints(
                        backends.stream()
                                .map(to -> new Address(secure, to.host(), to.port(), to.address()))
                                .toList(),
                        options,
                        loops.next());
    }

    /** The time between pings for a flag's value, in which zero means never. */
    public static Duration ping(Duration wanted) {
        return wanted.isPositive() ? Silence.clientInterval(wanted) : Duration.ZERO;
    }

    /** Passes a client's metadata to the calls to members, and cancels them when its call ends. */
    static ServerInterceptor interceptor() {
        return new ServerInterceptor() {
            @Override
            public <Q, R> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
                Metadata kept = new Metadata();
                for (Metadata.Key<String> key : FORWARDED) {
                    String value = headers.get(key);
                    if (value != null) {
                        kept.put(key, value);
                    }
                }
                Context.CancellableContext context =
                        Context.current()
                                .withValues(CLIENT, kept, SHARE, CallAttributes.share(call))
                                .withCancellation();
                return new SimpleForwardingServerCallListener<>(
                        Contexts.interceptCall(context, call, headers, next)) {
                    @Override
                    public void onHalfClose() {
                        try {
                            super.onHalfClose();
                        } catch (StatusRuntimeException refusal) {
                            call.close(refusal.getStatus(), new Metadata());
                        }
                    }

                    @Override
                    public void onCancel() {
                        try (context) {
                            super.onCancel();
                        }
                    }

                    @Override
                    public void onComplete() {
                        try (context) {
                            super.onComplete();
                        }
                    }
                };
            }
        };
    }

    /**
     * The identity behind the current call. Clients with the same identity may see the same data.
     */
    static String client() {
        Metadata said = CLIENT.get();
        return said == null ? "" : said.get(FORWARDED.get(0)) + "\n" + said.get(FORWARDED.get(1));
    }

    /** The memory of the current client's call; null if the proxy calls for itself or for many. */
    static @Nullable Share share() {
        return SHARE.get();
    }

    /** For calls that serve many clients: with the current one's identity, but without its end. */
    static Context sharedContext() {
        return Context.current().fork().withValue(SHARE, null);
    }

    /** The metadata for a member: a call's own, and that of the current client. */
    static Map<String, String> forwarded(Metadata own) {
        Metadata said = CLIENT.get();
        Map<String, String> all = new HashMap<>();
        for (Metadata.Key<String> key : FORWARDED) {
            String value = said != null && said.containsKey(key) ? said.get(key) : own.get(key);
            if (value != null) {
                all.put(key.name(), value);
            }
        }
        return all;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        return new StubCall<>(endpoints, method, options, forwarding);
    }

    @Override
    public String authority() {
        return "members";
    }

    @Override
    public void close() {
        endpoints.close();
    }
}
