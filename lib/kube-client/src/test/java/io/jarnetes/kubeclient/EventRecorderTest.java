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

    @ParameterizedTest
    @CsvSource({
        "CORE, 64, 2000, 1000, 4096",
        "CORE, 256, 4096, 1000, 4096",
        "CORE, 3072, 32000, 1000, 4096",
        "EVENTS_V1, 256, 256, 128, 10922",
        "EVENTS_V1, 3072, 2000, 1000, 131072"
    })
    void limitsGrowWithTheHeap(
            EventRecorder.Style style, long mebibytes, int queued, int waiting, int remembered) {
        assertThat(EventLimits.of(style, mebibytes << 20))
                .extracting(EventLimits::queueLength, EventLimits::waiting, EventLimits::remembered)
                .containsExactly(queued, waiting, remembered);
    }
}
