package io.jarnetes.etcd.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.jarnetes.etcd.proto.etcdserverpb.AuthGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.ClusterGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.MaintenanceGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.WatchGrpc;
import io.jarnetes.etcd.proto.v3electionpb.ElectionGrpc;
import io.jarnetes.etcd.proto.v3lockpb.LockGrpc;
import io.jarnetes.etcd.rpc.MetadataKeys;
import io.jarnetes.etcd.server.budget.MemoryBudget;
import io.jarnetes.etcd.server.exchange.Exchange;
import io.jarnetes.etcd.server.exchange.HttpRequestHead;
import io.jarnetes.etcd.server.gateway.Dialect;
import io.jarnetes.etcd.server.gateway.Gateway;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One connection without a socket. Its site echoes paths, and its gateway answers each request with
 * an empty message.
 */
final class EmbeddedSite implements HttpSite, AutoCloseable {
    static final String UPGRADE =
            "GET /v3/watch HTTP/1.1\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                    + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: a2V5\r\n\r\n";

    private static final List<ServerServiceDefinition> SERVICES =
            Stream.of(
                            KVGrpc.getServiceDescriptor(),
                            WatchGrpc.getServiceDescriptor(),
                            LeaseGrpc.getServiceDescriptor(),
                            ClusterGrpc.getServiceDescriptor(),
                            MaintenanceGrpc.getServiceDescriptor(),
                            AuthGrpc.getServiceDescriptor(),
                            ElectionGrpc.getServiceDescriptor(),
                            LockGrpc.getServiceDescriptor())
                    .map(EmbeddedSite::service)
                    .toList();

    final EmbeddedChannel channel = new EmbeddedChannel();
    final MemoryBudget budget = new MemoryBudget(64 << 20, () -> 0);
    int handled;
    private final Gateway gateway;
    private boolean reading = true;

    EmbeddedSite(Dialect dialect) {
        gateway = new Gateway(SERVICES, 1 << 20, dialect);
        channel.freezeTime();
        channel.pipeline()
                .addLast(
                        new ChannelOutboundHandlerAdapter() {
                            @Override
                            public void flush(ChannelHandlerContext ctx) {
                                if (reading) {
                                    ctx.flush();
                                }
                            }
                        });
        new SiteService(this, false)
                .handlers(budget.connect(_ -> {}))
                .forEach(channel.pipeline()::addLast);
    }

    private static ServerServiceDefinition service(ServiceDescriptor descriptor) {
        var service = ServerServiceDefinition.builder(descriptor);
        descriptor
                .getMethods()
                .forEach(method ->
                        service.addMethod(method, (call, headers) -> answer(call, headers)));
        return service.build();
    }

    /** A call with a token is refused. */
    private static <Q, R> ServerCall.Listener<Q> answer(ServerCall<Q, R> call, Metadata headers) {
        if (headers.containsKey(MetadataKeys.AUTHORIZATION)) {
            call.close(Status.UNAUTHENTICATED.withDescription("no"), new Metadata());
        } else {
            call.request(Integer.MAX_VALUE);
        }
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Q request) {
                call.sendMessage(
                        call.getMethodDescriptor().parseResponse(InputStream.nullInputStream()));
            }

            @Override
            public void onHalfClose() {
                call.close(Status.OK, new Metadata());
            }
        };
    }

    @Override
    public CompletableFuture<HttpAnswer> handle(HttpRequestHead request) {
        handled++;
        return CompletableFuture.completedFuture(
                HttpAnswer.text(200, request.path() + request.query()));
    }

    @Override
    public @Nullable Gateway socket(HttpRequestHead request) {
        return SocketChannel.isWanted(request) ? gateway : null;
    }

    @Override
    public @Nullable Exchange open(HttpRequestHead request) {
        return request.path().startsWith("/v3/") ? gateway.open(request) : null;
    }

    /** A short frame of a WebSocket, with a mask of zeros. */
    static String frame(int first, String text) {
        return "" + (char) first + (char) (0x80 | text.length()) + "\0\0\0\0" + text;
    }

    /** Sends a byte for each char, and returns what the server has written since. */
    String send(String bytes) {
        channel.writeInbound(Unpooled.copiedBuffer(bytes, ISO_8859_1));
        return written();
    }

    void stopReading() {
        reading = false;
    }

    String read() {
        reading = true;
        channel.flush();
        return written();
    }

    private String written() {
        channel.runPendingTasks();
        StringBuilder all = new StringBuilder();
        for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
            all.append(part.toString(ISO_8859_1));
            part.release();
        }
        return all.toString();
    }

    @Override
    public void close() {
        channel.finishAndReleaseAll();
    }
}
