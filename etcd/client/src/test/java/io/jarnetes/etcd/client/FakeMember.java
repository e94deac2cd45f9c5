package io.jarnetes.etcd.client;

import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.jarnetes.etcd.proto.etcdserverpb.KVGrpc;
import io.jarnetes.etcd.proto.etcdserverpb.PutRequest;
import io.jarnetes.etcd.proto.etcdserverpb.PutResponse;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import io.jarnetes.etcd.proto.etcdserverpb.RangeResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** grpc-java's server, with puts and ranges that a test answers. */
final class FakeMember implements AutoCloseable {
    private static final int MAX_CALLS = 4;

    final Method<PutRequest, PutResponse> puts = new Method<>(KVGrpc.getPutMethod());
    final Method<RangeRequest, RangeResponse> ranges = new Method<>(KVGrpc.getRangeMethod());
    final Server server;
    final URI url;

    FakeMember() throws IOException {
        server =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .maxConcurrentCallsPerConnection(MAX_CALLS)
                        .flowControlWindow(70_000)
                        .addService(
                                ServerServiceDefinition.builder(KVGrpc.SERVICE_NAME)
                                        .addMethod(puts.descriptor, puts)
                                        .addMethod(ranges.descriptor, ranges)
                                        .build())
                        .build()
                        .start();
        url = URI.create("http://127.0.0.1:" + server.getPort());
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    /** A request that has arrived. */
    record Open<Q, R>(Q request, ServerCall<Q, R> call, CompletableFuture<Boolean> cancelled) {
        void answer(R response) {
            call.sendHeaders(new Metadata());
            call.sendMessage(response);
            end(Status.OK);
        }

        void end(Status status) {
            call.close(status, new Metadata());
        }
    }

    static final class Method<Q, R> implements ServerCallHandler<Q, R> {
        private final MethodDescriptor<Q, R> descriptor;
        private final BlockingQueue<Open<Q, R>> arrived = new LinkedBlockingQueue<>();

        private Method(MethodDescriptor<Q, R> descriptor) {
            this.descriptor = descriptor;
        }

        Open<Q, R> next() throws InterruptedException {
            return Objects.requireNonNull(arrived.poll(1, TimeUnit.MINUTES), "no request arrived");
        }

        @Override
        public ServerCall.Listener<Q> startCall(ServerCall<Q, R> call, Metadata headers) {
            CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
            call.request(1);
            return new ServerCall.Listener<>() {
                @Override
                public void onMessage(Q request) {
                    arrived.add(new Open<>(request, call, cancelled));
                }

                @Override
                public void onCancel() {
                    cancelled.complete(true);
                }
            };
        }
    }
}
