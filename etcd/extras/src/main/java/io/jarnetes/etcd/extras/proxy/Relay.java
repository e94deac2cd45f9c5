package io.jarnetes.etcd.extras.proxy;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import java.util.function.UnaryOperator;

/**
 * Forwards the messages of a call in both directions. Neither side is read faster than the other
 * side receives.
 */
final class Relay<Q, R> implements ServerCallHandler<Q, R> {
    private final Channel members;
    private final MethodDescriptor<Q, R> method;
    private final UnaryOperator<Q> requests;
    private final UnaryOperator<R> responses;

    /**
     * @param requests converts the client's messages for the members
     * @param responses converts the members' responses for the client
     */
    Relay(
            Channel members,
            MethodDescriptor<Q, R> method,
            UnaryOperator<Q> requests,
            UnaryOperator<R> responses) {
        this.members = members;
        this.method = method;
        this.requests = requests;
        this.responses = responses;
    }

    @Override
    public ServerCall.Listener<Q> startCall(ServerCall<Q, R> client, Metadata headers) {
        ClientCall<Q, R> member = members.newCall(method, CallOptions.DEFAULT);
        Pair pair = new Pair(client, member);
        member.start(pair.fromMember, new Metadata());
        member.request(1);
        client.request(1);
        return pair.fromClient;
    }

    /** The two sides of a call. */
    private final class Pair {
        private final ServerCall<Q, R> client;
        private final ClientCall<Q, R> member;
        private boolean clientWaits;
        private boolean memberWaits;
        private boolean begun;

        private final ServerCall.Listener<Q> fromClient =
                new ServerCall.Listener<>() {
                    @Override
                    public void onMessage(Q message) {
                        member.sendMessage(requests.apply(message));
                        synchronized (Pair.this) {
                            clientWaits = !member.isReady();
                            if (clientWaits) {
                                return;
                            }
                        }
                        client.request(1);
                    }

                    @Override
                    public void onHalfClose() {
                        member.halfClose();
                    }

                    @Override
                    public void onCancel() {
                        member.cancel("the client cancelled the call", null);
                    }

                    @Override
                    public void onReady() {
                        synchronized (Pair.this) {
                            if (!memberWaits) {
                                return;
                            }
                            memberWaits = false;
                        }
                        member.request(1);
                    }
                };

        private final ClientCall.Listener<R> fromMember =
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(R message) {
                        if (!begun) {
                            begun = true;
                            client.sendHeaders(new Metadata());
                        }
                        client.sendMessage(responses.apply(message));
                        synchronized (Pair.this) {
                            memberWaits = !client.isReady();
                            if (memberWaits) {
                                return;
                            }
                        }
                        member.request(1);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (!client.isCancelled()) {
                            client.close(status, new Metadata());
                        }
                    }

                    @Override
                    public void onReady() {
                        synchronized (Pair.this) {
                            if (!clientWaits) {
                                return;
                            }
                            clientWaits = false;
                        }
                        client.request(1);
                    }
                };

        Pair(ServerCall<Q, R> client, ClientCall<Q, R> member) {
            this.client = client;
            this.member = member;
        }
    }
}
