package io.jarnetes.etcd.server.grpc;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.jarnetes.base.log.Log;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A server with a method that echoes, one that fails, and one whose calls a test answers. */
final class EchoServer implements AutoCloseable {
    static final int MAX_MESSAGE_BYTES = 3 << 20;
    static final GrpcLimits LIMITS = new GrpcLimits(MAX_MESSAGE_BYTES, 100, Duration.ofHours(1));
    static final MethodDescriptor<BytesValue, BytesValue> ECHO = method("Echo", MethodType.UNARY);
    static final MethodDescriptor<BytesValue, BytesValue> FAIL = method("Fail", MethodType.UNARY);
    static final MethodDescriptor<BytesValue, BytesValue> MANUAL =
            method("Manual", MethodType.BIDI_STREAMING);

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    final EtcdRuntime runtime = EtcdRuntime.over(loops);
    private final BlockingQueue<Manual> manual = new LinkedBlockingQueue<>();
    final GrpcServer server;
    final int port;

    EchoServer(GrpcLimits limits) throws IOException {
        ServerServiceDefinition service =
                ServerServiceDefinition.builder("test")
                        .addMethod(
                                ECHO,
                                ServerCalls.asyncUnaryCall((request, observer) -> {
                                    observer.onNext(request);
                                    observer.onCompleted();
                                }))
                        .addMethod(
                                FAIL,
                                ServerCalls.asyncUnaryCall((request, observer) -> {
                                    String why = request.getValue().toStringUtf8();
                                    if (why.isEmpty()) {
                                        throw new IllegalStateException("a bug in the service");
                                    }
                                    observer.onError(
                                            Status.NOT_FOUND.withDescription(why).asException());
                                }))
                        .addMethod(
                                MANUAL,
                                (call, headers) -> {
                                    Manual begun = new Manual(call);
                                    manual.add(begun);
                                    return begun;
                                })
                        .build();
        server =
                new GrpcServer(
                        runtime, List.of(service), limits, Traffic.UNCOUNTED, null, Log.none());
        port =
                server.listen(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), null, false);
    }

    private static MethodDescriptor<BytesValue, BytesValue> method(String name, MethodType type) {
        var marshaller = ProtoUtils.marshaller(BytesValue.getDefaultInstance());
        return MethodDescriptor.newBuilder(marshaller, marshaller)
                .setFullMethodName("test/" + name)
                .setType(type)
                .build();
    }

    static BytesValue text(String text) {
        return BytesValue.of(ByteString.copyFromUtf8(text));
    }

    /** Waits for the next call of {@link #MANUAL}. */
    Manual manual() throws InterruptedException {
        return next(manual);
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        return Objects.requireNonNull(queue.poll(1, TimeUnit.MINUTES), "nothing happened");
    }

    @Override
    public void close() {
        server.close(Duration.ZERO);
        runtime.close();
    }

    /** The service's side of a call, which notes its events. */
    static final class Manual extends ServerCall.Listener<BytesValue> {
        final ServerCall<BytesValue, BytesValue> call;
        private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

        private Manual(ServerCall<BytesValue, BytesValue> call) {
            this.call = call;
        }

        String event() throws InterruptedException {
            return next(events);
        }

        @Override
        public void onReady() {
            events.add("ready");
        }

        @Override
        public void onMessage(BytesValue message) {
            events.add("message of " + message.getValue().size());
        }

        @Override
        public void onHalfClose() {
            events.add("half closed");
        }

        @Override
        public void onCancel() {
            events.add("cancelled");
        }

        @Override
        public void onComplete() {
            events.add("complete");
        }
    }
}
