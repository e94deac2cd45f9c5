package io.jarnetes.etcd.access.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.jarnetes.etcd.proto.MetadataNames;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** grpc-java's server, which hands each request of any method to the test. */
public final class FakeMember extends HandlerRegistry implements AutoCloseable {
    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of(MetadataNames.TOKEN, Metadata.ASCII_STRING_MARSHALLER);

    /** An {@link Empty} keeps the fields of any message as unknown ones. */
    private static final MethodDescriptor.Marshaller<Message> ANY =
            ProtoUtils.<Message>marshaller(Empty.getDefaultInstance());

    private final BlockingQueue<Request> requests;
    private final Server server;
    public final int port;

    /** A request that has arrived at a member. */
    public record Request(
            FakeMember member, ServerCall<Message, Message> call, String token, Message body) {

        /** Waits for the next request, which must be for this method. */
        public static Request next(BlockingQueue<Request> requests, String method)
                throws InterruptedException {
            Request request = Objects.requireNonNull(requests.poll(1, TimeUnit.MINUTES), method);
            assertThat(request.method()).endsWith("/" + method);
            return request;
        }

        public String method() {
            return call.getMethodDescriptor().getFullMethodName();
        }

        public Request send(Message.Builder response) {
            call.sendMessage(response.build());
            return this;
        }

        public void answer(Message.Builder response) {
            send(response).end(Status.OK);
        }

        public void end(Status status) {
            call.close(status, new Metadata());
        }
    }

    /**
     * @param port 0 for a free one
     */
    public FakeMember(BlockingQueue<Request> requests, int port) throws IOException {
        this.requests = requests;
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
        server = NettyServerBuilder.forAddress(address).fallbackHandlerRegistry(this).build();
        this.port = server.start().getPort();
    }

    @Override
    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
        return ServerMethodDefinition.create(
                MethodDescriptor.newBuilder(ANY, ANY)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(name)
                        .build(),
                this::start);
    }

    private ServerCall.Listener<Message> start(
            ServerCall<Message, Message> call, Metadata headers) {
        String token = Objects.requireNonNullElse(headers.get(TOKEN), "");
        call.sendHeaders(new Metadata());
        call.request(Integer.MAX_VALUE);
        return new ServerCall.Listener<>() {
            @Override
            public void onMessage(Message body) {
                requests.add(new Request(FakeMember.this, call, token, body));
            }
        };
    }

    /** Ends all connections, and frees the port. */
    public void stop() throws InterruptedException {
        server.shutdownNow().awaitTermination();
    }

    @Override
    public void close() {
        server.shutdownNow();
    }
}
