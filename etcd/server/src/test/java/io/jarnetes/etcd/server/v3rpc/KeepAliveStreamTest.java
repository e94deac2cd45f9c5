package io.jarnetes.etcd.server.v3rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveRequest;
import io.jarnetes.etcd.proto.etcdserverpb.LeaseKeepAliveResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class KeepAliveStreamTest {
    private final Client client = new Client();
    private final AtomicInteger ofAll = new AtomicInteger();
    private final List<Runnable> running = new ArrayList<>();
    private final KeepAliveStream stream =
            new KeepAliveStream(client, this::renew, failure -> failure, ofAll);

    private CompletableFuture<LeaseKeepAliveResponse> renew(long id) {
        return CompletableFuture.supplyAsync(
                () -> LeaseKeepAliveResponse.newBuilder().setID(id).build(), running::add);
    }

    private void sendWhileRead() {
        while (running.size() < client.requested) {
            stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(running.size()).build());
        }
    }

    @Test
    void renewalsRunTogetherAndAreAnsweredInOrder() {
        sendWhileRead();
        assertThat(running).hasSize(KeepAliveStream.MAX_RENEWALS);
        stream.onCompleted();
        assertThat(client.completed).isFalse();
        running.reversed().forEach(Runnable::run);
        assertThat(client.answers).hasSameSizeAs(running).isSorted();
        assertThat(client.completed).isTrue();
        assertThat(ofAll).hasValue(0);
    }

    @Test
    void aClientThatDoesNotReadIsNotRead() {
        client.ready = false;
        sendWhileRead();
        running.forEach(Runnable::run);
        assertThat(client.requested).isOne();
        client.ready = true;
        client.onReady.run();
        assertThat(client.requested).isEqualTo(2);
    }

    @Test
    void otherStreamsLeaveOneRenewalAtATime() {
        ofAll.set(KeepAliveStream.MAX_RENEWALS_OF_ALL);
        sendWhileRead();
        running.forEach(Runnable::run);
        sendWhileRead();
        assertThat(running).hasSize(2);
    }

    private static final class Client extends ServerCallStreamObserver<LeaseKeepAliveResponse> {
        final List<Long> answers = new ArrayList<>();
        int requested;
        boolean ready = true;
        boolean completed;
        Runnable onReady = () -> {};

        @Override
        public boolean isReady() {
            return ready;
        }

        @Override
        public boolean isCancelled() {
            return false;
        }

        @Override
        public void request(int count) {
            requested += count;
        }

        @Override
        public void setOnReadyHandler(Runnable handler) {
            onReady = handler;
        }

        @Override
        public void onNext(LeaseKeepAliveResponse response) {
            answers.add(response.getID());
        }

        @Override
        public void onError(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public void onCompleted() {
            completed = true;
        }

        @Override
        public void setOnCancelHandler(Runnable handler) {}

        @Override
        public void setCompression(String name) {}

        @Override
        public void setMessageCompression(boolean on) {}

        @Override
        public void disableAutoInboundFlowControl() {}

        @Override
        public void disableAutoRequest() {}
    }
}
