package io.jarnetes.etcd.server.v3rpc.call;

import com.google.protobuf.Message;
import io.grpc.stub.StreamObserver;
import io.jarnetes.etcd.proto.etcdserverpb.InternalRaftRequest;
import io.jarnetes.etcd.proto.etcdserverpb.ResponseHeader;
import io.jarnetes.etcd.server.apply.ServerError;
import io.jarnetes.etcd.server.budget.Share;
import io.jarnetes.etcd.server.member.Caller;
import io.jarnetes.etcd.server.member.EtcdMember;
import io.netty.util.internal.ThreadExecutorMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The common parts of all services: identifying the caller, refusing requests on learners,
 * answering, and filling in headers.
 */
public final class Rpc {
    private final EtcdMember member;
    private final Statuses statuses;

    public Rpc(EtcdMember member) {
        this.member = member;
        this.statuses = new Statuses(member.config().compatibility());
    }

    public EtcdMember member() {
        return member;
    }

    public Statuses statuses() {
        return statuses;
    }

    public Caller caller() {
        return CallInterceptor.caller();
    }

    /** The memory of the present call, which is closed when the call is over. */
    public Share share() {
        return CallInterceptor.share();
    }

    /** Runs slow work of a call on the background pool, unless the call ends before its turn. */
    public <T extends @Nullable Object> CompletableFuture<T> background(
            Share call, Supplier<T> work) {
        return member.runtime().clientWork().submit(call, work);
    }

    /** The event loop of this call, where its response is written most efficiently. */
    public static Executor here() {
        Executor loop = ThreadExecutorMap.currentExecutor();
        return loop == null ? Runnable::run : loop;
    }

    /** Refuses the request if this member is a learner. */
    public void requireVoter() {
        if (member.isLearner()) {
            throw ServerError.NOT_SUPPORTED_FOR_LEARNER.exception();
        }
    }

    /** Answers with the result or the failure of {@code work}. */
    public <T> void answer(StreamObserver<T> observer, Supplier<CompletableFuture<T>> work) {
        answer(
                observer,
                work,
                response -> {
                    observer.onNext(response);
                    observer.onCompleted();
                });
    }

    /**
     * Answers only with the failure of {@code work}, which sends its own response if it succeeds.
     */
    public <T extends @Nullable Object> void answerFailure(
            StreamObserver<?> observer, Supplier<CompletableFuture<T>> work) {
        answer(observer, work, done -> {});
    }

    private <T extends @Nullable Object> void answer(
            StreamObserver<?> observer,
            Supplier<CompletableFuture<T>> work,
            Consumer<? super T> success) {
        CompletableFuture<T> future;
        try {
            future = work.get();
        } catch (RuntimeException e) {
            observer.onError(statuses.of(e));
            return;
        }
        future.whenComplete((result, failure) -> {
            if (failure != null) {
                observer.onError(statuses.of(failure));
                member.supervisor().check(failure);
            } else {
                success.accept(result);
            }
        });
    }

    /** Proposes a request; completes on this call's event loop. */
    public <T extends Message> CompletableFuture<T> propose(
            InternalRaftRequest.Builder request, Class<T> type) {
        return member.propose(request, caller(), here()).thenApply(type::cast);
    }

    /** A complete header. Its revision is that of the partial header, or the current one. */
    public ResponseHeader header(@Nullable ResponseHeader partial) {
        long revision = partial == null ? 0 : partial.getRevision();
        return revision == 0 ? member.header() : member.header(revision);
    }
}
