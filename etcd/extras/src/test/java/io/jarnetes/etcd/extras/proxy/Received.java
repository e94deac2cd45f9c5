package io.jarnetes.etcd.extras.proxy;

import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** Stores the messages of a stream. */
final class Received<T> implements StreamObserver<T> {
    final BlockingQueue<Object> all = new LinkedBlockingQueue<>();

    @Override
    public void onNext(T message) {
        all.add(message);
    }

    @Override
    public void onError(Throwable failure) {
        all.add(failure);
    }

    @Override
    public void onCompleted() {
        all.add("completed");
    }

    @SuppressWarnings("unchecked")
    T next() throws InterruptedException {
        return (T) Objects.requireNonNull(all.poll(15, TimeUnit.SECONDS), "a message");
    }
}
