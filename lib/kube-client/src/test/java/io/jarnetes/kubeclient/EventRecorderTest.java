package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventRecorderTest {
    @AutoClose private final FakeCluster cluster = new FakeCluster(1, List.of());
    private final FakeApiServer server = cluster.server();
    @AutoClose private final ApiClient client = server.client();

    @Test
    void everyPodOfALargeWorkloadGetsItsEvent() {
        int pods = 1_100;
        CompletableFuture<Void> recorded = new CompletableFuture<>();
        server.refuse(_ -> {
            recorded.join();
            return null;
        });
        try (EventRecorder events = recorder()) {
            for (int i = 0; i < pods; i++) {
                events.record(Json.of("name", "web-" + i), "Normal", "Scheduled", "Binding", "");
            }
            recorded.complete(null);
            cluster.settle();
            assertThat(cluster.store().list(Resource.EVENTS_V1, "default")).hasSize(pods);
        }
    }

    @ParameterizedTest
    @CsvSource({"a, 253", "system:a, 1"})
    void theEventOfAnyObjectHasAValidName(String part, int times) {
        try (EventRecorder events = recorder()) {
            events.record(
                    Json.of("name", part.repeat(times)), "Normal", "Scheduled", "Binding", "");
            cluster.settle();
            String name = cluster.store().list(Resource.EVENTS_V1, "default").getFirst().name();
            assertThat(NameRules.dns1123Subdomain(name)).isEmpty();
        }
    }

    private EventRecorder recorder() {
        return new EventRecorder(
                client,
                EventRecorder.Style.EVENTS_V1,
                "scheduler",
                "",
                cluster.time().clock(),
                Log.none(),
                cluster.supervisor());
    }
}
