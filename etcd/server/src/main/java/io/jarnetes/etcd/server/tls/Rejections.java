package io.jarnetes.etcd.server.tls;

import io.jarnetes.base.Load;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.AltNames;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import io.netty.util.ReferenceCountUtil;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import javax.net.ssl.ExtendedSSLSession;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SNIServerName;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.jspecify.annotations.Nullable;

/**
 * Follows the TLS handler of an accepted connection until the handshake is done. If it fails, logs
 * that like etcd and closes the connection.
 */
public final class Rejections extends ChannelInboundHandlerAdapter {
    /** Upstream's time limit for a handshake. */
    private static final long HANDSHAKE_TIMEOUT_MILLIS = 10_000;

    private final String message;
    private final @Nullable ClientHosts hosts;
    private final Log log;

    /** Data that arrived while the client's host was being looked up. */
    private final Queue<Object> early = new ArrayDeque<>();

    private boolean rejected;

    private Rejections(String message, @Nullable ClientHosts hosts, Log log) {
        this.message = message;
        this.hosts = hosts;
        this.log = log;
    }

    /** For connections of clients. */
    public static Rejections client(Log log) {
        return new Rejections("rejected connection on client endpoint", null, log);
    }

    /**
     * For connections of other members.
     *
     * @param hosts checks the hosts that they connect from; null for no check
     */
    public static Rejections peer(@Nullable ClientHosts hosts, Log log) {
        return new Rejections("rejected connection on peer endpoint", hosts, log);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        if (tls != null) {
            tls.setHandshakeTimeoutMillis(
                    Load.stretch(Duration.ofMillis(HANDSHAKE_TIMEOUT_MILLIS)).toMillis());
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof SslHandshakeCompletionEvent done) {
            if (!done.isSuccess()) {
                reject(ctx, done.cause());
                return;
            }
            ClientHosts known = hosts;
            X509Certificate certificate = known == null ? null : certificate(ctx);
            if (known != null && certificate != null) {
                lookUp(ctx, certificate, known, event);
                return;
            }
            ctx.pipeline().remove(this);
        }
        ctx.fireUserEventTriggered(event);
    }

    /** The client's certificate; null if there is none. */
    private static @Nullable X509Certificate certificate(ChannelHandlerContext ctx) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        try {
            return tls != null
                            && tls.engine().getSession().getPeerCertificates()[0]
                                    instanceof X509Certificate certificate
                    ? certificate
                    : null;
        } catch (SSLPeerUnverifiedException e) {
            return null;
        }
    }

    /**
     * Checks the client's host on a thread that may block. No data from the client is processed
     * before that.
     */
    private void lookUp(
            ChannelHandlerContext ctx,
            X509Certificate certificate,
            ClientHosts known,
            Object handshake) {
        if (!(ctx.channel().remoteAddress() instanceof InetSocketAddress remote)) {
            admit(ctx, certificate, null, handshake);
            return;
        }
        InetAddress from = remote.getAddress();
        if (ClientHosts.isPlain(certificate, from)) {
            admit(ctx, certificate, known.refusal(certificate, from), handshake);
            return;
        }
        ctx.channel().config().setAutoRead(false);
        known.blocking()
                .execute(() -> {
                    String refusal = known.refusal(certificate, from);
                    ctx.executor().execute(() -> admit(ctx, certificate, refusal, handshake));
                });
    }

    private void admit(
            ChannelHandlerContext ctx,
            X509Certificate certificate,
            @Nullable String refusal,
            Object handshake) {
        if (refusal != null) {
            reject(ctx, new RefusedCertificateException(certificate, refusal));
            return;
        }
        ctx.fireUserEventTriggered(handshake);
        // Removing this handler passes the early data on, before any new data arrives.
        ctx.pipeline().remove(this);
        ctx.channel().config().setAutoRead(true);
    }

    /** Keeps data that arrives before the client's host is checked. */
    @Override
    public void channelRead(ChannelHandlerContext ctx, Object part) {
        early.add(part);
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        for (Object part = early.poll(); part != null; part = early.poll()) {
            if (rejected || !ctx.channel().isActive()) {
                ReferenceCountUtil.release(part);
            } else {
                ctx.fireChannelRead(part);
            }
        }
    }

    private void reject(ChannelHandlerContext ctx, Throwable why) {
        rejected = true;
        Log found =
                log.with(
                        "remote-addr",
                        text(ctx.channel().remoteAddress()),
                        "server-name",
                        serverName(ctx));
        for (Throwable t = why; t != null; t = t.getCause()) {
            if (t instanceof RefusedCertificateException refused) {
                found =
                        found.with(
                                "ip-addresses",
                                AltNames.of(refused.certificate()).addresses(),
                                "dns-names",
                                AltNames.of(refused.certificate()).dns());
            }
        }
        found.warn(message, "error", HandshakeErrors.text(why));
        ctx.close();
    }

    /** Ignores the exception of a failed handshake, which is already logged. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (!rejected) {
            ctx.fireExceptionCaught(cause);
        }
    }

    private static String text(SocketAddress address) {
        return address instanceof InetSocketAddress inet
                ? inet.getAddress().getHostAddress() + ":" + inet.getPort()
                : String.valueOf(address);
    }

    /** The server name that the client sent; empty if it connected to an IP address. */
    private static String serverName(ChannelHandlerContext ctx) {
        SslHandler tls = ctx.pipeline().get(SslHandler.class);
        if (tls != null
                && tls.engine().getHandshakeSession() instanceof ExtendedSSLSession session) {
            List<SNIServerName> names = session.getRequestedServerNames();
            if (!names.isEmpty() && names.getFirst() instanceof SNIHostName name) {
                return name.getAsciiName();
            }
        }
        return "";
    }
}
