package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.scheduler.framework.Profile;
import io.jarnetes.scheduler.plugins.DefaultPlugins;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PodEventsTest {

    @AutoClose private final FakeCluster cluster = new FakeCluster(1, List.of());
    @AutoClose private final ApiClient client = cluster.server().client();

    private EventRecorder recorder(String name) {
        return new EventRecorder(
                client,
                EventRecorder.Style.EVENTS_V1,
                name,
                "host",
                cluster.time().clock(),
                Log.none(),
                cluster.supervisor());
    }

    private static Pod pod(String scheduler) {
        return new Pod(
                TestObjects.with(
                        TestObjects.pod(scheduler),
                        "{'spec': {'schedulerName': '%s'}}".formatted(scheduler)));
    }

    @Test
    void anEventNamesTheProfileThatHasActed() {
        Profile usual = DefaultPlugins.profile();
        Profile second = new Profile("second", usual.filters(), usual.scores(), 0, usual.limits());

        try (PodEvents events = new PodEvents(List.of(usual, second), this::recorder)) {
            events.scheduled(pod("default-scheduler"), "a");
            events.preempted(pod("default-scheduler"), pod("second"), "a", true);
            cluster.settle();
        }

        assertThat(cluster.store().list(Resource.EVENTS_V1, ""))
                .extracting(event -> event.text("reason") + " " + event.text("reportingController"))
                .containsExactlyInAnyOrder("Scheduled default-scheduler", "Preempted second");
    }
}
