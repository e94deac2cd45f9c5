package io.jarnetes.etcd.server.v3rpc;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.server.v3rpc.call.Rpc;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Runs calls that may wait for others, such as campaigns and locks, each on a virtual thread of its
 * own. In upstream these services are clients of the member, so every failure except a learner's
 * refusal has the code Unknown; the same is true here.
 */
final class Sessions {
    private final Rpc rpc;
    private final KvService kv;
    private final LeaseService leases;

    Sessions(Rpc rpc, KvService kv, LeaseService leases) {
        this.rpc = rpc;
        this.kv = kv;
        this.leases = leases;
    }

    /** Runs the work and sends its single response. */
    <T> void answer(StreamObserver<T> observer, Function<Session, T> work) {
        serve(observer, session -> observer.onNext(work.apply(session)));
    }

    /** Runs work that sends any number of responses; the stream ends with the work. */
    <T> void serve(StreamObserver<T> observer, Consumer<Session> work) {
        try {
            rpc.requireVoter();
        } catch (RuntimeException e) {
            observer.onError(rpc.statuses().of(e));
            return;
        }
        Session session =
                new Session(rpc.member(), kv, leases, (ServerCallStreamObserver<T>) observer);
        Thread.ofVirtual()
                .name("etcd-session")
                .start(Context.current().wrap(() -> run(session, observer, work)));
    }

    private <T> void run(Session session, StreamObserver<T> observer, Consumer<Session> work) {
        try {
            work.accept(session);
            end(observer::onCompleted);
        } catch (Session.GoneException e) {
            // The caller is gone, so there is nobody to answer.
            return;
        } catch (RuntimeException | Error e) {
            end(() -> observer.onError(unknown(e)));
            rpc.member().supervisor().check(e);
        }
    }

    private static void end(Runnable close) {
        try {
            close.run();
        } catch (RejectedExecutionException e) {
            // The member has stopped, and its connections have ended with it.
        }
    }

    private StatusRuntimeException unknown(Throwable failure) {
        Status status = rpc.statuses().of(failure).getStatus();
        return Status.UNKNOWN
                .withDescription(status.getDescription())
                .withCause(failure)
                .asRuntimeException();
    }
}
