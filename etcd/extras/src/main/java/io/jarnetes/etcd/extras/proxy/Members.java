package io.jarnetes.etcd.extras.proxy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.jarnetes.base.NettyTransport;
import io.jarnetes.etcd.proto.MetadataNames;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Calls the members in turn. A client's credentials are sent along with the calls made for it. */
public final class Members extends Channel implements AutoCloseable {
    /**
     * The metadata that members use: the token, under both of its names, and whether a leader is
     * required.
     */
    private static final List<Metadata.Key<String>> FORWARDED =
            List.of(
                    Metadata.Key.of(MetadataNames.TOKEN, Metadata.ASCII_STRING_MARSHALLER),
                    Metadata.Key.of(MetadataNames.AUTHORIZATION, Metadata.ASCII_STRING_MARSHALLER),
                    Metadata.Key.of(MetadataNames.HAS_LEADER, Metadata.ASCII_STRING_MARSHALLER));

    private static final Context.Key<Metadata> CLIENT = Context.key("what the client said");

    private final List<ManagedChannel> channels;
    private final AtomicInteger turn = new AtomicInteger();

    /**
     * Options for the connections to members.
     *
     * @param tls null for plain connections
     * @param ping how often a connection is pinged; zero for never
     */
    public record Options(
            @Nullable SslContext tls,
            int maxReceiveBytes,
            Duration ping,
            Duration pingTimeout,
            boolean pingIdle) {}

    public Members(List<Backend> backends, Options options, EventLoopGroup loops) {
        channels = backends.stream().map(b -> connect(b, options, loops)).toList();
    }

    private static ManagedChannel connect(Backend to, Options options, EventLoopGroup loops) {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(to.host(), to.port())
                        .eventLoopGroup(loops)
                        .channelType(NettyTransport.clientChannel(loops))
                        .directExecutor()
                        .maxInboundMessageSize(options.maxReceiveBytes());
        if (options.ping().isPositive()) {
            builder.keepAliveTime(options.ping().toMillis(), TimeUnit.MILLISECONDS)
                    .keepAliveTimeout(options.pingTimeout().toMillis(), TimeUnit.MILLISECONDS)
                    .keepAliveWithoutCalls(options.pingIdle());
        }
        return options.tls() == null
                ? builder.usePlaintext().build()
                : builder.sslContext(options.tls()).useTransportSecurity().build();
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
                        Context.current().withValue(CLIENT, kept).withCancellation();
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

    /** A connected member, or otherwise one that may soon be connected. */
    private ManagedChannel next() {
        int first = turn.getAndIncrement();
        ManagedChannel hopeful = null;
        for (int i = 0; i < channels.size(); i++) {
            ManagedChannel channel = channels.get(Math.floorMod(first + i, channels.size()));
            ConnectivityState state = channel.getState(true);
            if (state == ConnectivityState.READY) {
                return channel;
            }
            if (hopeful == null && state != ConnectivityState.TRANSIENT_FAILURE) {
                hopeful = channel;
            }
        }
        return hopeful == null ? channels.get(Math.floorMod(first, channels.size())) : hopeful;
    }

    @Override
    public <Q, R> ClientCall<Q, R> newCall(MethodDescriptor<Q, R> method, CallOptions options) {
        Metadata said = CLIENT.get();
        return new SimpleForwardingClientCall<>(next().newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                if (said != null) {
                    headers.merge(said);
                }
                super.start(listener, headers);
            }
        };
    }

    @Override
    public String authority() {
        return "members";
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
    }
}
