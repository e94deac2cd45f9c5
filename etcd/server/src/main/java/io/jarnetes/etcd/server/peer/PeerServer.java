package io.jarnetes.etcd.server.peer;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.base.log.Failures;
import io.jarnetes.base.tls.Tls;
import io.jarnetes.etcd.server.net.PeerLoops;
import io.jarnetes.etcd.server.peer.protocol.MessageDecoder;
import io.jarnetes.etcd.server.tls.ClientHosts;
import io.jarnetes.etcd.server.tls.Rejections;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.timeout.IdleStateHandler;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Listens for other members over HTTP/1.1, with or without TLS, on any number of addresses. */
public final class PeerServer implements AutoCloseable {
    private static final int MAX_CONNECTIONS = 2_048;

    /**
     * Longer than upstream's five seconds, after which the members themselves close idle
     * connections.
     */
    private static final int SILENCE_SECONDS = 30;

    private final Semaphore bodyBytes = new Semaphore(MessageDecoder.MAX_MESSAGE_BYTES);
    private final PeerTransport transport;
    private final SnapshotSink.Factory snapshots;
    private final Map<String, PeerEndpoint> endpoints;
    private final boolean reusePort;
    private final ChannelGroup channels = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);

    /**
     * @param snapshots receives the databases of incoming snapshots
     * @param endpoints by path, such as {@code /members}; a path that ends with a slash also
     *     handles all paths below it
     */
    public PeerServer(
            PeerTransport transport,
            SnapshotSink.Factory snapshots,
            Map<String, PeerEndpoint> endpoints) {
        this(transport, snapshots, endpoints, false);
    }

    /**
     * @param reusePort whether other sockets may listen on the same ports
     */
    public PeerServer(
            PeerTransport transport,
            SnapshotSink.Factory snapshots,
            Map<String, PeerEndpoint> endpoints,
            boolean reusePort) {
        this.reusePort = reusePort;
        this.transport = transport;
        this.snapshots = snapshots;
        this.endpoints = new TreeMap<>(endpoints);
    }

    /**
     * Listens on one more address.
     *
     * @param tls called for each connection; null for plain HTTP
     * @param hosts checks the hosts that peers connect from; null for no check
     * @return the address with the actual port
     * @throws IOException if it can't listen on the address
     */
    public SocketAddress listen(
            SocketAddress address, @Nullable Supplier<SslContext> tls, @Nullable ClientHosts hosts)
            throws IOException {
        PeerLoops loops = transport.context().loops();
        var bound =
                NettyTransport.listener(loops.group(), address, reusePort)
                        .childOption(
                                ChannelOption.TCP_NODELAY,
                                address instanceof InetSocketAddress ? true : null)
                        .childHandler(
                                new ChannelInitializer<Channel>() {
                                    @Override
                                    protected void initChannel(Channel channel) {
                                        accept(channel, tls, hosts);
                                    }
                                })
                        .bind()
                        .awaitUninterruptibly();
        if (!bound.isSuccess()) {
            String where =
                    address instanceof InetSocketAddress ip
                            ? "tcp " + NetUtil.toSocketAddressString(ip)
                            : "unix " + address;
            throw new IOException(
                    "listen " + where + ": " + Failures.text(bound.cause()), bound.cause());
        }
        channels.add(bound.channel());
        return bound.channel().localAddress();
    }

    void accept(Channel channel, @Nullable Supplier<SslContext> tls, @Nullable ClientHosts hosts) {
        if (channels.size() > MAX_CONNECTIONS) {
            transport
                    .context()
                    .log()
                    .warn("rejected connection on peer endpoint", "error", "too many connections");
            channel.close();
            return;
        }
        channels.add(channel);
        transport.context().loops().connected().accept(channel);
        if (tls != null) {
            channel.pipeline()
                    .addLast(
                            Tls.serverHandler(tls.get(), channel.alloc()),
                            Rejections.peer(hosts, transport.context().log()));
        }
        channel.pipeline()
                .addLast(
                        new IdleStateHandler(0, 0, SILENCE_SECONDS),
                        new HttpServerCodec(),
                        new PeerHandler(transport, snapshots, this::endpoint, bodyBytes));
    }

    /** The endpoint of a path, or otherwise the one that handles all paths below a prefix of it. */
    private @Nullable PeerEndpoint endpoint(String path) {
        PeerEndpoint exact = endpoints.get(path);
        if (exact != null) {
            return exact;
        }
        for (Map.Entry<String, PeerEndpoint> e : endpoints.entrySet()) {
            if (e.getKey().endsWith("/") && path.startsWith(e.getKey())) {
                return e.getValue();
            }
        }
        return null;
    }

    /** Closes listeners and connections, and waits until they are closed. */
    @Override
    public void close() {
        channels.close().awaitUninterruptibly();
    }
}
