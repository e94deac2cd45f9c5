package io.jarnetes.etcd.access.client;

import io.jarnetes.etcd.access.rpc.Deadline;
import io.jarnetes.etcd.proto.etcdserverpb.RangeRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The rule by which our commands choose a member: they take the first one whose read a quorum
 * confirms, because it has all acknowledged writes.
 */
public final class CurrentMember {
    private static final String DENIED = "etcdserver: permission denied";

    private CurrentMember() {}

    /**
     * Makes a linearizable read.
     *
     * @throws ClientException if no quorum confirms it
     */
    public static void check(Client member, Deadline deadline) {
        RangeRequest read = RangeRequest.newBuilder().setKey(Bytes.raw("health")).build();
        try {
            member.call(Methods.range(), read, deadline);
        } catch (ClientException e) {
            // etcd checks permissions only after the quorum has confirmed the read.
            if (!e.text().equals(DENIED)) {
                throw e;
            }
        }
    }

    /**
     * Tries all members at once, because one that is paused or cut off fails only at its time-out.
     *
     * @param attempt throws unless the member is current
     * @param discard releases the results that come after the first
     * @return the first result, or the last failure if all attempts fail
     */
    public static <M, T> CompletableFuture<T> first(
            List<M> members, Function<M, T> attempt, Consumer<T> discard) {
        CompletableFuture<T> first = new CompletableFuture<>();
        if (members.isEmpty()) {
            first.completeExceptionally(new IllegalArgumentException("there is no member to ask"));
        }
        AtomicInteger left = new AtomicInteger(members.size());
        for (M member : members) {
            Runnable ask =
                    () -> {
                        try {
                            T result = attempt.apply(member);
                            if (!first.complete(result)) {
                                discard.accept(result);
                            }
                        } catch (RuntimeException | Error e) {
                            if (left.decrementAndGet() == 0) {
                                first.completeExceptionally(e);
                            }
                        }
                    };
            Thread.ofPlatform().daemon().start(ask);
        }
        return first;
    }
}
