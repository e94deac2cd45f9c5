package io.jarnetes.kubeclient;

import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.Eventually;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class EventRecorderTest {
    private final ManualClock clock = new ManualClock(Instant.EPOCH);
    private final FakeStore store = new FakeStore(clock, 1);
    @AutoClose private final FakeApiServer server = new FakeApiServer(store, List.of());
    @AutoClose private final ApiClient client = server.client();

    @Test
    void everyPodOfALargeWorkloadGetsItsEvent() {
        int pods = 1_100;
        CompletableFuture<Void> recorded = new CompletableFuture<>();
        server.refuse(_ -> {
            recorded.join();
            return null;
        });
        try (EventRecorder events =
                new EventRecorder(
                        client,
                        EventRecorder.Style.EVENTS_V1,
                        "scheduler",
                        "",
                        clock,
                        Log.none(),
                        new Supervisor(Log.none(), _ -> {}))) {
            for (int i = 0; i < pods; i++) {
                events.record(Json.of("name", "web-" + i), "Normal", "Scheduled", "Binding", "");
            }
            recorded.complete(null);
            Eventually.until(
                    "all events", () -> store.list(Resource.EVENTS_V1, "default").size() == pods);
        }
    }
}
