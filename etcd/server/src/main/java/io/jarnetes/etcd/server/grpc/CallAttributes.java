package io.jarnetes.etcd.server.grpc;

import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.ServerCall;
import io.jarnetes.etcd.server.budget.Share;
import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;

/** What services can learn about a call from its transport. */
public final class CallAttributes {
    private CallAttributes() {}

    /** Implemented by the calls of our transports. */
    public interface WithShare {
        Share share();
    }

    /** The memory of a call, as the first interceptor gets it. */
    public static Share share(ServerCall<?, ?> call) {
        return ((WithShare) call).share();
    }

    /** The client's address, and its TLS session if it has one. */
    static Attributes of(Channel channel) {
        Attributes.Builder attributes =
                Attributes.newBuilder()
                        .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, channel.remoteAddress());
        SslHandler tls = channel.pipeline().get(SslHandler.class);
        if (tls != null) {
            attributes.set(Grpc.TRANSPORT_ATTR_SSL_SESSION, tls.engine().getSession());
        }
        return attributes.build();
    }
}
