package io.jarnetes.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.tests.support.Scrape;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SchedulerMetricsTest {

    private static final String ATTEMPT = "scheduler_scheduling_attempt_duration_seconds";
    private static final String ALGORITHM = "scheduler_scheduling_algorithm_duration_seconds";
    private static final String POD = "scheduler_pod_scheduling_sli_duration_seconds";

    private final SchedulerWorld world = new SchedulerWorld(before -> before.node("a", "1"));

    @AfterEach
    void close() {
        world.close();
    }

    @Test
    void aPodsTimeIncludesItsWaitBetweenAttempts() {
        world.settle();
        long began = System.nanoTime();
        world.pod("p", "2", "");
        world.settle();
        long refused = System.nanoTime();
        assertThat(world.metrics().sum("scheduler_pending_pods", "queue=unschedulable"))
                .isEqualTo(1);
        assertThat(world.metrics().sum(POD + "_count")).isZero();
        double waited = (System.nanoTime() - refused) / 1e9;
        world.node("b", "4");
        world.settle();

        Scrape after = world.metrics();
        assertThat(after.sum("scheduler_pending_pods")).isZero();
        assertThat(after.sum(ATTEMPT + "_count", "result=unschedulable")).isEqualTo(1);
        assertThat(after.sum(ATTEMPT + "_count", "result=scheduled", "profile=default-scheduler"))
                .isEqualTo(1);
        assertThat(after.sum(ALGORITHM + "_count")).isEqualTo(2);
        assertThat(after.sum(ALGORITHM + "_sum"))
                .isPositive()
                .isLessThan(after.sum(ATTEMPT + "_sum"));
        assertThat(after.sum(POD + "_count", "attempts=2")).isEqualTo(1);
        assertThat(after.sum(POD + "_sum"))
                .isBetween(waited + after.sum(ATTEMPT + "_sum"), (System.nanoTime() - began) / 1e9);
    }

    @Test
    void aRefusedBindingIsAnError() {
        AtomicBoolean first = new AtomicBoolean(true);
        world.server()
                .refuse(ask ->
                        ask.toString().contains("binding") && first.getAndSet(false)
                                ? ApiException.of(500, Json.of("message", "broken"))
                                : null);
        world.pod("p", "1", "");
        world.until("bound", () -> world.where("p").equals("a"));
        world.settle();

        Scrape after = world.metrics();
        assertThat(after.sum("scheduler_schedule_attempts_total", "result=error")).isEqualTo(1);
        assertThat(after.sum("scheduler_schedule_attempts_total")).isEqualTo(2);
        assertThat(after.sum("rest_client_requests_total", "code=500", "method=POST")).isEqualTo(1);
    }
}
