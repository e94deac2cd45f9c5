package io.jarnetes.etcd.extras.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Simulates members that answer with these revisions in turn. */
class OrderingTest {
    private final List<String> heard = new ArrayList<>();

    private void ask(Ordering ordering, Long... revisions) {
        Deque<Long> answers = new ArrayDeque<>(List.of(revisions));
        ordering.<Long>ask(
                member -> {
                    member.onNext(answers.removeFirst());
                    member.onCompleted();
                },
                revision -> revision,
                new StreamObserver<>() {
                    @Override
                    public void onNext(Long revision) {
                        heard.add("" + revision);
                    }

                    @Override
                    public void onError(Throwable failure) {
                        heard.add("" + failure.getMessage());
                    }

                    @Override
                    public void onCompleted() {
                        heard.add("end");
                    }
                });
        assertThat(answers).isEmpty();
    }

    @Test
    void membersThatLagBehindAreSkipped() {
        Ordering ordering = new Ordering(1);
        ask(ordering, 5L);
        ask(ordering, 3L, 4L, 5L);
        assertThat(heard).containsExactly("5", "end", "5", "end");
    }

    @Test
    void aCallFailsIfAllMembersLagBehind() {
        Ordering ordering = new Ordering(1);
        ask(ordering, 5L);
        ask(ordering, 4L, 4L, 4L, 4L, 4L);
        assertThat(heard).hasSize(3).last().asString().contains("no cluster members have");
    }

    @Test
    void withoutOrderingOlderResponsesAreAccepted() {
        Ordering ordering = new Ordering(0);
        ask(ordering, 5L);
        ask(ordering, 3L);
        assertThat(heard).containsExactly("5", "end", "3", "end");
    }
}
