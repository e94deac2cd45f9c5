package io.jarnetes.etcd.server.tasks;

import static io.jarnetes.etcd.server.tasks.RenewalBatches.DECLINED;
import static io.jarnetes.etcd.server.tasks.RenewalBatches.MAX_LEASES;
import static io.jarnetes.etcd.server.tasks.RenewalBatches.MAX_RUNNING;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.etcd.server.apply.ServerError;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RenewalBatchesTest {
    private record Request(long[] ids, CompletableFuture<byte[]> answer) {
        /** Answers with a TTL of ten times each lease's ID. */
        void renew() {
            answer.complete(RenewalBatches.encode(LongStream.of(ids).map(id -> id * 10).toArray()));
        }
    }

    private final List<Request> sent = new ArrayList<>();
    private final RenewalBatches batches =
            new RenewalBatches(body -> {
                sent.add(new Request(RenewalBatches.decode(body), new CompletableFuture<>()));
                return sent.getLast().answer();
            });

    private List<CompletableFuture<Long>> renew(int count) {
        return LongStream.rangeClosed(1, count).mapToObj(batches::renew).toList();
    }

    @Test
    void renewalsThatWaitShareRequestsOfALimitedSize() {
        var renewals = renew(MAX_RUNNING + MAX_LEASES + 2);
        assertThat(sent).hasSize(MAX_RUNNING).allMatch(request -> request.ids().length == 1);

        for (int i = 0; i < sent.size(); i++) {
            sent.get(i).renew();
        }
        assertThat(sent.stream().skip(MAX_RUNNING).map(request -> request.ids().length))
                .containsExactly(MAX_LEASES, 2);
        for (int i = 0; i < renewals.size(); i++) {
            assertThat(renewals.get(i)).isCompletedWithValue((i + 1) * 10L);
        }
    }

    /** The answer to an earlier request says nothing about who leads now. */
    @Test
    void aRenewalNeverJoinsARequestThatIsOnItsWay() {
        var first = batches.renew(7);
        var second = batches.renew(7);
        sent.getFirst().renew();
        assertThat(first).isCompletedWithValue(70L);
        assertThat(second).isNotDone();
    }

    @Test
    void aFailureReachesThoseThatWaitButNoLaterOnes() {
        var renewals = renew(MAX_RUNNING + 2);
        sent.getFirst().answer().completeExceptionally(ServerError.NO_LEADER.exception());
        assertThat(ServerError.NO_LEADER.caused(renewals.getLast().exceptionNow())).isTrue();

        var later = batches.renew(9);
        sent.getLast().renew();
        assertThat(later).isCompletedWithValue(90L);
    }

    @Test
    void anAnswerOfTheWrongLengthIsAFailure() {
        var renewal = batches.renew(1);
        sent.getFirst().answer().complete(new byte[2 * Long.BYTES]);
        assertThat(renewal).isCompletedExceptionally();
    }

    @Test
    void aLeaderWithoutBatchesIsNotAskedAgain() {
        var first = batches.renew(1);
        sent.getFirst().answer().completeExceptionally(ServerError.LEASE_NOT_FOUND.exception());
        assertThat(first).isCompletedWithValue(DECLINED);
        assertThat(batches.renew(2)).isCompletedWithValue(DECLINED);
        assertThat(sent).hasSize(1);
    }
}
