package io.jarnetes.kubeclient;

import static io.jarnetes.kubeclient.ApiClient.MAX_IN_FLIGHT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** How many requests of one {@link ApiClient} run at a time. */
@Timeout(60)
class RequestLimitTest {

    private final FakeStore store = new FakeStore(new ManualClock(Instant.EPOCH), 1);
    @AutoClose private final FakeApiServer server = new FakeApiServer(store, List.of());
    @AutoClose private final ApiClient client = server.client();

    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final AtomicInteger held = new AtomicInteger();
    private final List<Thread> callers = new ArrayList<>();

    @AfterEach
    void releaseAndJoin() throws InterruptedException {
        released.complete(null);
        for (Thread caller : callers) {
            caller.join();
        }
    }

    /** Asks for a pod from many threads, and lets the server hold these requests back. */
    private void askForPods(int requests) {
        server.refuse(ask -> {
            if (ask.resource().equals(Resource.PODS)) {
                held.incrementAndGet();
                released.join();
            }
            return null;
        });
        for (int i = 0; i < requests; i++) {
            callers.add(Thread.startVirtualThread(() -> client.find(Resource.PODS, "a", "b")));
        }
        Eventually.until("a full client", () -> held.get() >= MAX_IN_FLIGHT);
    }

    @Test
    void furtherRequestsWaitForTheirTurn() throws Exception {
        askForPods(3 * MAX_IN_FLIGHT);
        // Callers that wait for a turn have no time limit; those that wait for an answer have one.
        Eventually.until("waiting callers", () -> waitingWithoutLimit() == 2 * MAX_IN_FLIGHT);
        assertThat(held).hasValue(MAX_IN_FLIGHT);
        releaseAndJoin();
        assertThat(held).hasValue(3 * MAX_IN_FLIGHT);
    }

    private long waitingWithoutLimit() {
        return callers.stream().filter(one -> one.getState() == Thread.State.WAITING).count();
    }

    @Test
    void derivedClientDoesNotWaitBehindTheOthers() {
        askForPods(2 * MAX_IN_FLIGHT);
        ApiClient elector = client.withTimeout(Duration.ofSeconds(30));
        assertThat(elector.find(Resource.LEASES, "kube-system", "lock")).isEmpty();
    }

    @Test
    void interruptEndsTheWaitForATurn() {
        askForPods(MAX_IN_FLIGHT);
        var waiting = new FutureTask<>(() -> client.find(Resource.LEASES, "a", "b"));
        Thread.startVirtualThread(waiting).interrupt();
        assertThatThrownBy(waiting::get).hasCauseInstanceOf(StoppedException.class);
    }

    @Test
    void failedRequestsGiveTheirTurnsBack() {
        server.close();
        for (int i = 0; i <= MAX_IN_FLIGHT; i++) {
            assertThatThrownBy(() -> client.get("/version")).isInstanceOf(ApiException.class);
        }
    }
}
