package io.jarnetes.etcd.server.peer;

import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.raft.message.Message;
import io.jarnetes.etcd.server.net.PeerDialer;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.jarnetes.etcd.server.peer.protocol.StreamDecoder;
import io.jarnetes.etcd.server.peer.protocol.StreamType;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.util.ReferenceCountUtil;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Opens one stream from a peer and reads it. After a failure it reconnects, soon at first and then
 * less often: see {@link Redial}.
 */
final class StreamReader {
    private final PeerContext context;
    private final long peer;
    private final StreamType type;
    private final UrlPicker urls;
    private final PeerStatus status;
    private final EventLoop loop;
    private final Redial redial;
    private volatile boolean stopped;
    private volatile @Nullable Channel channel;

    StreamReader(
            PeerContext context, long peer, StreamType type, UrlPicker urls, PeerStatus status) {
        this.context = context;
        this.peer = peer;
        this.type = type;
        this.urls = urls;
        this.status = status;
        this.loop = context.dialer().nextLoop();
        this.redial = new Redial(loop, context.supervisor().vital(this::dial));
    }

    void start() {
        context.log()
                .info(
                        "started stream reader with remote peer",
                        "stream-reader-type",
                        type.toString(),
                        "local-member-id",
                        context.local(),
                        "remote-peer-id",
                        Ids.hex(peer));
        loop.execute(context.supervisor().vital(this::dial));
    }

    void stop() {
        stopped = true;
        Channel open = channel;
        if (open != null) {
            open.close();
        }
    }

    void peerCalled() {
        redial.peerCalled();
    }

    private void dial() {
        if (stopped) {
            return;
        }
        URI base = urls.pick();
        Incoming incoming = new Incoming(base);
        context.supervisor()
                .watch(
                        context.dialer()
                                .dial(base, incoming)
                                .whenComplete((opened, failure) -> {
                                    if (failure != null) {
                                        failed(base, PeerErrors.text(failure));
                                    } else {
                                        incoming.begin(opened);
                                    }
                                }));
    }

    private void failed(URI base, String reason) {
        urls.unreachable(base);
        status.deactivate("dial", type.toString(), reason);
        redial.unanswered(reason);
    }

    private FullHttpRequest request(URI base) {
        FullHttpRequest request =
                new DefaultFullHttpRequest(
                        HttpVersion.HTTP_1_1,
                        HttpMethod.GET,
                        type.endpoint() + "/" + context.local());
        request.headers().set(HttpHeaderNames.HOST, base.getRawAuthority());
        PeerHeaders.addTo(request.headers(), context.config());
        request.headers().set(PeerHeaders.RAFT_TO, Ids.hex(peer));
        return request;
    }

    private void received(Message m) {
        boolean linkHeartbeat = m.from() == 0 && m.to() == 0;
        if (linkHeartbeat || stopped) {
            return;
        }
        try {
            context.raft().process(m);
        } catch (ReceiveBufferFullException e) {
            context.metrics().receivedFailure(peer);
            context.log()
                    .warn(
                            status.isActive()
                                    ? "dropped internal Raft message since receiving buffer is full"
                                            + " (overloaded network)"
                                    : "dropped Raft message since receiving buffer is full"
                                            + " (overloaded network)",
                            "message-type",
                            m.type().toString(),
                            "local-member-id",
                            context.local(),
                            "from",
                            Ids.hex(m.from()),
                            "remote-peer-id",
                            Ids.hex(m.to()),
                            "remote-peer-active",
                            status.isActive());
        } catch (RuntimeException e) {
            context.metrics().receivedFailure(peer);
            context.log()
                    .debug(
                            "dropped Raft message of a stream",
                            "message-type",
                            m.type().toString(),
                            "from",
                            Ids.hex(m.from()),
                            "error",
                            e);
        }
    }

    /** Handles one connection: the response's headers, then the stream. */
    private final class Incoming extends ChannelInboundHandlerAdapter {
        private final URI base;
        private final StreamDecoder decoder = type.decoder(context.config().memberId(), peer);
        private @Nullable ByteBuf rest;
        private int refusedStatus;
        private String theirCluster = "";
        private boolean established;

        /**
         * Whether the TLS handshake succeeded. If it didn't, connecting has failed, which is
         * reported elsewhere.
         */
        private boolean begun;

        private String reason = "EOF";

        Incoming(URI base) {
            this.base = base;
        }

        void begin(Channel opened) {
            if (!opened.isActive()) {
                failed(base, reason);
                return;
            }
            channel = opened;
            begun = true;
            if (stopped) {
                opened.close();
                return;
            }
            opened.pipeline().addFirst(new Silence());
            opened.writeAndFlush(request(base));
        }

        /** Closes a connection that has been silent for too long. */
        private final class Silence extends ReadTimeoutHandler {
            private final PeerSilence silence = new PeerSilence(System.nanoTime());

            Silence() {
                super(PeerDialer.READ_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
            }

            @Override
            public void channelReadComplete(ChannelHandlerContext ctx) throws Exception {
                silence.heard(System.nanoTime());
                super.channelReadComplete(ctx);
            }

            @Override
            protected void readTimedOut(ChannelHandlerContext ctx) throws Exception {
                if (silence.isPeersFault(System.nanoTime())) {
                    super.readTimedOut(ctx);
                }
            }
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object part) {
            try {
                if (part instanceof HttpResponse head) {
                    head(head);
                }
                if (part instanceof HttpContent content) {
                    body(ctx, content.content());
                    if (content instanceof LastHttpContent) {
                        ctx.close();
                    }
                }
            } finally {
                ReferenceCountUtil.release(part);
            }
        }

        private void head(HttpResponse head) {
            int code = head.status().code();
            if (code != 200) {
                refusedStatus = code;
                theirCluster = head.headers().get(PeerHeaders.CLUSTER_ID, "");
                return;
            }
            established = true;
            status.version(head.headers().get(PeerHeaders.SERVER_VERSION, ""));
            redial.succeeded();
            status.activate();
            log("established TCP streaming connection with remote peer");
        }

        private void body(ChannelHandlerContext ctx, ByteBuf bytes) {
            if (refusedStatus != 0) {
                reason = refusal(bytes.toString(StandardCharsets.UTF_8).strip());
                if (bytes.isReadable()) {
                    ctx.close();
                }
                return;
            }
            context.metrics().receivedBytes(peer, bytes.readableBytes());
            ByteBuf in = rest == null ? bytes : rest.writeBytes(bytes);
            decoder.decode(in, StreamReader.this::received);
            if (in.isReadable()) {
                rest =
                        in == bytes
                                ? ctx.alloc().buffer().writeBytes(in)
                                : in.discardSomeReadBytes();
            } else {
                release();
            }
        }

        private String refusal(String body) {
            return switch (refusedStatus) {
                case 404 ->
                        "peer " + Ids.hex(peer) + " failed to find local node " + context.local();
                case 410 -> "the member has been permanently removed from the cluster";
                case 412 -> {
                    logMismatch(body);
                    yield body;
                }
                default -> "unhandled http status " + refusedStatus;
            };
        }

        private void logMismatch(String body) {
            if (body.equals(PeerHeaders.INCOMPATIBLE_VERSION)) {
                context.log()
                        .warn(
                                "request sent was ignored by remote peer due to server version"
                                        + " incompatibility",
                                "local-member-id",
                                context.local(),
                                "remote-peer-id",
                                Ids.hex(peer),
                                "error",
                                body);
            } else if (body.equals(PeerHeaders.CLUSTER_ID_MISMATCH)) {
                context.log()
                        .warn(
                                "request sent was ignored by remote peer due to cluster ID"
                                        + " mismatch",
                                "remote-peer-id",
                                Ids.hex(peer),
                                "remote-peer-cluster-id",
                                theirCluster,
                                "local-member-id",
                                context.local(),
                                "local-member-cluster-id",
                                Ids.hex(context.config().clusterId()),
                                "error",
                                body);
            }
        }

        private void release() {
            if (rest != null) {
                rest.release();
                rest = null;
            }
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
            reason = PeerErrors.text(cause);
            ctx.close();
        }

        @Override
        public void channelInactive(ChannelHandlerContext ctx) {
            release();
            if (!begun) {
                return;
            }
            channel = null;
            if (stopped) {
                return;
            }
            if (refusedStatus == 410) {
                context.raft().removedFromCluster();
            }
            if (!established) {
                urls.unreachable(base);
            } else {
                log("lost TCP streaming connection with remote peer");
                context.raft().peerDisconnected(peer);
            }
            status.deactivate(established ? "read" : "dial", type.toString(), reason);
            if (established || refusedStatus != 0) {
                redial.soon();
            } else {
                redial.unanswered(reason);
            }
        }

        private void log(String message) {
            context.log()
                    .info(
                            message,
                            "stream-reader-type",
                            type.toString(),
                            "local-member-id",
                            context.local(),
                            "remote-peer-id",
                            Ids.hex(peer));
        }
    }
}
