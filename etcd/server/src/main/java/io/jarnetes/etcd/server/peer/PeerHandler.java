package io.jarnetes.etcd.server.peer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jarnetes.base.log.Failures;
import io.jarnetes.etcd.proto.raftpb.Message;
import io.jarnetes.etcd.raft.message.Ids;
import io.jarnetes.etcd.server.peer.PeerEndpoint.Response;
import io.jarnetes.etcd.server.peer.protocol.MessageCodec;
import io.jarnetes.etcd.server.peer.protocol.MessageDecoder;
import io.jarnetes.etcd.server.peer.protocol.PeerHeaders;
import io.jarnetes.etcd.server.peer.protocol.PeerProtocolException;
import io.jarnetes.etcd.server.peer.protocol.StreamType;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.util.ReferenceCountUtil;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Serves one connection of a peer: raft messages, streams, snapshots, probes, small requests. */
final class PeerHandler extends ChannelInboundHandlerAdapter {
    /** Upstream's limit of requests about leases; it suits all that aren't raft's. */
    private static final int MAX_SMALL_BODY_BYTES = 64 * 1024;

    private static final String TEXT = "text/plain; charset=utf-8";

    private final PeerTransport transport;
    private final PeerContext context;
    private final SnapshotSink.Factory snapshots;
    private final Function<String, @Nullable PeerEndpoint> endpoints;
    private final Semaphore bodyBytes;

    /** The request that isn't answered yet. */
    private @Nullable HttpRequest request;

    private @Nullable ArrivingBody body;
    private @Nullable SnapshotReceiver snapshot;

    /**
     * Whether the connection is used for a stream or a refusal, so that nothing more is read from
     * it.
     */
    private boolean done;

    PeerHandler(
            PeerTransport transport,
            SnapshotSink.Factory snapshots,
            Function<String, @Nullable PeerEndpoint> endpoints,
            Semaphore bodyBytes) {
        this.bodyBytes = bodyBytes;
        this.transport = transport;
        this.context = transport.context();
        this.snapshots = snapshots;
        this.endpoints = endpoints;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object part) {
        try {
            if (part instanceof HttpRequest && (request != null || !ctx.channel().isWritable())) {
                // Members read an answer before they ask again. Otherwise answers would pile up.
                done = true;
                ctx.close();
            }
            if (done) {
                return;
            }
            if (part instanceof HttpObject http && http.decoderResult().isFailure()) {
                done = true;
                refuse(ctx, 400, "400 Bad Request");
                return;
            }
            if (part instanceof HttpRequest head) {
                begin(ctx, head);
            }
            if (part instanceof HttpContent content) {
                content(ctx, content);
            }
        } finally {
            ReferenceCountUtil.release(part);
        }
    }

    private void begin(ChannelHandlerContext ctx, HttpRequest head) {
        request = head;
        if (HttpUtil.is100ContinueExpected(head)) {
            ctx.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
        String path = path(head);
        if (!path.equals(PeerHeaders.RAFT) && !path.equals(PeerHeaders.SNAPSHOT)) {
            body = new ArrivingBody(bodyBytes, MAX_SMALL_BODY_BYTES);
        } else if (isAllowed(ctx, head, HttpMethod.POST)) {
            transport.addRemote(from(head), PeerHeaders.peerUrls(head.headers()));
            ArrivingBody large = new ArrivingBody(bodyBytes, MessageDecoder.MAX_MESSAGE_BYTES);
            if (path.equals(PeerHeaders.RAFT)) {
                body = large;
            } else {
                snapshot =
                        new SnapshotReceiver(
                                transport, snapshots, large, ctx, answer -> answered(ctx, answer));
            }
        }
    }

    private static long from(HttpRequest head) {
        return PeerHeaders.id(head.headers().get(PeerHeaders.SERVER_FROM)).orElse(0);
    }

    private static String path(HttpRequest head) {
        String uri = head.uri();
        int query = uri.indexOf('?');
        return query < 0 ? uri : uri.substring(0, query);
    }

    private void content(ChannelHandlerContext ctx, HttpContent content) {
        boolean last = content instanceof LastHttpContent;
        SnapshotReceiver receiving = snapshot;
        if (receiving != null) {
            receiving.bytes(content.content(), last);
            return;
        }
        HttpRequest head = request;
        ArrivingBody collected = body;
        if (head == null || collected == null) {
            return;
        }
        Response refusal = collected.add(content.content());
        if (refusal != null) {
            release();
            send(ctx, refusal);
        } else if (last) {
            byte[] bytes = ByteBufUtil.getBytes(collected.bytes());
            release();
            serve(ctx, head, bytes);
        }
    }

    private void serve(ChannelHandlerContext ctx, HttpRequest head, byte[] bytes) {
        String path = path(head);
        if (path.equals(PeerHeaders.RAFT)) {
            message(ctx, head, bytes);
        } else if (path.equals(PeerHeaders.PROBING)) {
            probe(ctx);
        } else if (path.startsWith(PeerHeaders.STREAM_PREFIX + "/")) {
            stream(ctx, head, path);
        } else {
            other(ctx, head, path, bytes);
        }
    }

    // ---- /raft

    private void message(ChannelHandlerContext ctx, HttpRequest head, byte[] bytes) {
        long from = transport.metricsId(from(head));
        context.metrics().receivedBytes(from, bytes.length);
        try {
            context.raft().process(MessageCodec.fromProto(Message.parseFrom(bytes)));
            respond(ctx, 204, "", "");
        } catch (InvalidProtocolBufferException | PeerProtocolException e) {
            context.metrics().receivedFailure(from);
            respond(ctx, 400, TEXT, "error unmarshalling raft message\n");
        } catch (MemberRemovedException e) {
            respond(ctx, 403, TEXT, e.getMessage() + "\n");
        } catch (RuntimeException e) {
            context.metrics().receivedFailure(from);
            respond(ctx, 500, TEXT, "error processing raft message\n");
        }
    }

    // ---- /raft/stream

    private void stream(ChannelHandlerContext ctx, HttpRequest head, String path) {
        if (!isAllowed(ctx, head, HttpMethod.GET)) {
            return;
        }
        int slash = path.lastIndexOf('/');
        StreamType type = null;
        for (StreamType t : StreamType.values()) {
            type = t.endpoint().equals(path.substring(0, slash)) ? t : type;
        }
        OptionalLong from = PeerHeaders.id(path.substring(slash + 1));
        if (type == null) {
            refuse(ctx, 404, "invalid path");
        } else if (from.isEmpty()) {
            refuse(ctx, 404, "invalid from");
        } else if (context.raft().isIdRemoved(from.getAsLong())) {
            refuse(ctx, 410, "removed member");
        } else if (!transport.isPeer(from.getAsLong())) {
            transport.addRemote(from.getAsLong(), PeerHeaders.peerUrls(head.headers()));
            context.log()
                    .warn(
                            "failed to find remote peer in cluster",
                            "local-member-id",
                            context.local(),
                            "remote-peer-id-from",
                            Ids.hex(from.getAsLong()),
                            "cluster-id",
                            Ids.hex(context.config().clusterId()));
            refuse(ctx, 404, "error sender not found");
        } else if (!context.local().equals(head.headers().get(PeerHeaders.RAFT_TO))) {
            refuse(ctx, 412, "to field mismatch");
        } else {
            open(ctx, type, from.getAsLong());
        }
    }

    private void open(ChannelHandlerContext ctx, StreamType type, long from) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        identify(response);
        HttpUtil.setTransferEncodingChunked(response, true);
        done = true;
        Channel channel = ctx.channel();
        ctx.writeAndFlush(response);
        if (!transport.attach(from, type, channel)) {
            channel.close();
        }
    }

    // ---- the rest

    private void probe(ChannelHandlerContext ctx) {
        String now = DateTimeFormatter.ISO_INSTANT.format(Instant.now());
        respond(ctx, 200, TEXT, "{\"OK\":true,\"Now\":\"" + now + "\"}\n");
    }

    private void other(ChannelHandlerContext ctx, HttpRequest head, String path, byte[] bytes) {
        PeerEndpoint endpoint = endpoints.apply(path);
        if (endpoint == null) {
            respond(ctx, 404, TEXT, "404 page not found\n");
            return;
        }

        // One request at a time: the next is read when this one is answered.
        ctx.channel().config().setAutoRead(false);
        endpoint.handle(new PeerEndpoint.Request(head.method().name(), path, head.headers(), bytes))
                .whenComplete((answer, failure) ->
                        ctx.executor().execute(() -> answered(ctx, answer, failure)));
    }

    private void answered(
            ChannelHandlerContext ctx, @Nullable Response answer, @Nullable Throwable failure) {
        ctx.channel().config().setAutoRead(true);
        if (answer != null) {
            answered(ctx, answer);
        } else {
            refuse(ctx, 500, Failures.text(Objects.requireNonNull(failure)));
        }
    }

    private void answered(ChannelHandlerContext ctx, Response answer) {
        snapshot = null;
        send(ctx, answer);
    }

    /**
     * Checks method, version and cluster; if one is wrong, answers the request and returns false.
     */
    private boolean isAllowed(ChannelHandlerContext ctx, HttpRequest head, HttpMethod method) {
        if (!head.method().equals(method)) {
            send(ctx, Response.allowOnly(method.name()));
            return false;
        }
        String refusal = PeerHeaders.refusal(head.headers(), context.config());
        if (refusal == null) {
            return true;
        }
        context.log()
                .warn(
                        refusal.equals(PeerHeaders.CLUSTER_ID_MISMATCH)
                                ? "request cluster ID mismatch"
                                : "failed version compatibility check",
                        "local-member-id",
                        context.local(),
                        "local-member-cluster-id",
                        Ids.hex(context.config().clusterId()),
                        "remote-peer-server-name",
                        head.headers().get(PeerHeaders.SERVER_FROM),
                        "remote-peer-server-version",
                        head.headers().get(PeerHeaders.SERVER_VERSION),
                        "remote-peer-cluster-id",
                        head.headers().get(PeerHeaders.CLUSTER_ID));
        refuse(ctx, 412, refusal);
        return false;
    }

    private void refuse(ChannelHandlerContext ctx, int status, String text) {
        send(ctx, Response.error(status, text));
    }

    private void respond(ChannelHandlerContext ctx, int status, String contentType, String text) {
        send(ctx, Response.of(status, contentType, text.getBytes(UTF_8)));
    }

    private void send(ChannelHandlerContext ctx, Response answer) {
        HttpRequest head = request;
        request = null;
        FullHttpResponse response =
                new DefaultFullHttpResponse(
                        HttpVersion.HTTP_1_1,
                        HttpResponseStatus.valueOf(answer.status()),
                        Unpooled.wrappedBuffer(answer.body()));
        identify(response);
        answer.headers().forEach((name, value) -> response.headers().set(name, value));
        if (!answer.contentType().isEmpty()) {
            response.headers().set(HttpHeaderNames.CONTENT_TYPE, answer.contentType());
        }
        if (answer.status() != 204) {
            response.headers().set(HttpHeaderNames.CONTENT_LENGTH, answer.body().length);
        }
        boolean keep = !done && head != null && HttpUtil.isKeepAlive(head);
        HttpUtil.setKeepAlive(response, keep);
        var written = ctx.writeAndFlush(response);
        if (!keep) {
            done = true;
            written.addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void identify(HttpResponse response) {
        response.headers()
                .set(PeerHeaders.SERVER_VERSION, context.config().serverVersion())
                .set(PeerHeaders.CLUSTER_ID, Ids.hex(context.config().clusterId()));
    }

    private void release() {
        if (body != null) {
            body.release();
            body = null;
        }
    }

    /** Closes a silent connection, unless it is this member that keeps the other waiting. */
    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof IdleStateEvent && !done && ctx.channel().config().isAutoRead()) {
            ctx.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        release();
        SnapshotReceiver receiving = snapshot;
        if (receiving != null) {
            receiving.connectionLost();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        context.log()
                .debug(
                        "closed connection of a peer",
                        "remote-addr",
                        String.valueOf(ctx.channel().remoteAddress()),
                        "error",
                        PeerErrors.text(cause));
        ctx.close();
    }
}
