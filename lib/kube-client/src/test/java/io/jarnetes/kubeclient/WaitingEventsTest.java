package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.Activity;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.http.WriteLoad;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Events wait behind a backlog of other writes, and none is lost by that. */
class WaitingEventsTest {
    @AutoClose private final FakeCluster cluster = new FakeCluster(1, List.of());
    @AutoClose private final ApiClient client = cluster.server().client();
    private final ManualClock clock = new ManualClock(FakeCluster.START);

    @AutoClose
    private final EventRecorder events =
            new EventRecorder(
                    client,
                    EventRecorder.Style.CORE,
                    "kubelet",
                    "",
                    clock,
                    Log.none(),
                    cluster.supervisor());

    @BeforeEach
    void beginBacklog() {
        for (int i = 0; i < WriteLoad.BUSY_WRITES; i++) {
            client.writes().begin();
        }
    }

    /** Settling the cluster would end the wait by itself. */
    private void awaitStored(int count) {
        Eventually.until("the Events", () -> stored().size() == count);
    }

    private void record(String pod, String type) {
        events.record(Json.of("name", pod), type, "Reason", "", "");
    }

    private List<KubeObject> stored() {
        return cluster.store().list(Resource.EVENTS, "default");
    }

    @Test
    void anEventWaitsAtMostHalfAMinuteAndKeepsItsTime() {
        record("web", "Normal");
        clock.advance(Duration.ofSeconds(30));
        awaitStored(1);
        assertThat(stored())
                .singleElement()
                .satisfies(event ->
                        assertThat(event.text("lastTimestamp"))
                                .isEqualTo(KubeObject.time(FakeCluster.START)));
    }

    @Test
    void aWarningEndsTheWaitOfTheEventsBeforeIt() {
        record("first", "Normal");
        record("second", "Warning");
        awaitStored(2);
    }

    @Test
    void whoeverWaitsForRestEndsTheWait() {
        record("web", "Normal");
        record("db", "Normal");
        record("cache", "Normal");
        cluster.supervisor().activities().forEach(Activity::retryNow);
        awaitStored(3);
    }

    @Test
    void aThousandWaitUntilTheBacklogIsOver() {
        int count = 1_100;
        for (int i = 0; i < count; i++) {
            record("web-" + i, "Normal");
        }
        Eventually.until("the Events beyond a thousand", () -> stored().size() >= 100);
        assertThat(stored()).hasSize(100);
        client.writes().end(true);
        awaitStored(count);
    }

    @Test
    void waitingEventsAreWrittenAtAStop() {
        record("web", "Normal");
        client.writes().begin();
        client.writes().end(true);
        events.close();
        assertThat(stored()).hasSize(1);
    }

    @Test
    @Timeout(50)
    void aStopDoesNotWaitForAServerThatAnswersNothing() {
        CompletableFuture<Void> released = new CompletableFuture<>();
        cluster.server()
                .refuse(_ -> {
                    released.join();
                    return null;
                });
        record("web", "Warning");
        events.close();
        assertThat(stored()).isEmpty();
        released.complete(null);
    }

    @Test
    void oneBusyObjectDoesNotFillTheQueue() {
        CompletableFuture<Void> recorded = new CompletableFuture<>();
        cluster.server()
                .refuse(_ -> {
                    recorded.join();
                    return null;
                });
        for (int i = 0; i < 40_000; i++) {
            record("busy", "Normal");
        }
        record("other", "Warning");
        recorded.complete(null);
        awaitStored(2);
    }

    @Test
    void aDeletedObjectIsForgottenAfterItsEventsAreWritten() {
        KubeObject pod = KubeObject.of(Json.of("metadata", Json.of("name", "web")));
        events.normal(pod, "Killing", "");
        events.normal(pod, "Killing", "");
        events.forget(pod);
        cluster.supervisor().activities().forEach(Activity::retryNow);
        cluster.settle();
        assertThat(stored()).extracting(event -> event.number(0, "count")).containsExactly(2);

        // A new Event needs a new time for its name.
        clock.advance(Duration.ofSeconds(1));
        events.normal(pod, "Killing", "");
        cluster.supervisor().activities().forEach(Activity::retryNow);
        cluster.settle();
        assertThat(stored())
                .extracting(event -> event.number(0, "count"))
                .containsExactlyInAnyOrder(2, 1);
    }
}
