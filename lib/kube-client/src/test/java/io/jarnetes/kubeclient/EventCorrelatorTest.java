package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class EventCorrelatorTest {

    private final ManualClock clock = new ManualClock(FakeCluster.START);
    private final EventCorrelator correlator = new EventCorrelator(clock, 100);

    private static ObjectNode about(String name) {
        return EventRecorder.reference(TestObjects.pod(name), "");
    }

    private EventCorrelator.Decision observe(String pod, String message) {
        return correlator.observe(about(pod), "Normal", "Reason", message);
    }

    @Test
    void equalEventsIncreaseTheCount() {
        EventCorrelator.Decision first = observe("a", "hello");
        correlator.written(first, 7);
        assertThat(first.count()).isEqualTo(1);
        assertThat(observe("a", "hello"))
                .satisfies(again -> {
                    assertThat(again.count()).isEqualTo(2);
                    assertThat(again.number()).isEqualTo(7);
                });
        assertThat(observe("b", "hello").count()).isEqualTo(1);
        assertThat(observe("a", "other").count()).isEqualTo(1);
    }

    @Test
    void similarEventsAreCombined() {
        for (int i = 0; i < 9; i++) {
            assertThat(observe("a", "message " + i).message()).isEqualTo("message " + i);
        }
        assertThat(observe("a", "message 9").message())
                .isEqualTo("(combined from similar events): message 9");
        assertThat(observe("a", "message 10").count()).isEqualTo(2);
    }

    @Test
    void eventsBeyondABurstOf25AreDropped() {
        for (int i = 0; i < 25; i++) {
            assertThat(correlator.admit(about("a"), "Normal")).isTrue();
        }
        assertThat(correlator.admit(about("a"), "Normal")).isFalse();
        assertThat(correlator.admit(about("b"), "Normal")).isTrue();
        assertThat(correlator.admit(about("a"), "Warning")).isTrue();
    }

    @Test
    void entriesExpire() {
        for (int i = 0; i < 10; i++) {
            observe("a", "message " + i);
        }
        clock.advance(Duration.ofMinutes(11));
        assertThat(observe("a", "message 0").message()).isEqualTo("message 0");
        clock.advance(Duration.ofMinutes(50));
        assertThat(observe("a", "message 0").count()).isEqualTo(3);
        assertThat(observe("a", "message 1").count()).isEqualTo(1);
    }

    @Test
    void theLeastRecentEventMakesRoom() {
        for (int i = 0; i <= 100; i++) {
            observe("pod-" + i, "m");
        }
        assertThat(observe("pod-1", "m").count()).isEqualTo(2);
        assertThat(observe("pod-0", "m").count()).isEqualTo(1);
    }

    @Test
    void anObjectIsForgottenWithItsContainers() {
        ObjectNode container = about("a").put("fieldPath", "spec.containers{c}");
        correlator.observe(container, "Normal", "Reason", "m");
        observe("b", "m");
        correlator.forget(about("a"));
        assertThat(correlator.observe(container, "Normal", "Reason", "m").count()).isEqualTo(1);
        assertThat(observe("b", "m").count()).isEqualTo(2);
    }

    @Test
    void amongManyEntriesDeletedObjectsAreForgottenTogether() {
        for (int i = 0; i < 50; i++) {
            observe("pod-" + i, "m");
        }
        correlator.forget(about("pod-0"));
        assertThat(observe("pod-0", "m").count()).isEqualTo(2);
        correlator.forget(about("pod-1"));
        assertThat(observe("pod-0", "m").count()).isEqualTo(1);
        assertThat(observe("pod-1", "m").count()).isEqualTo(1);
        assertThat(observe("pod-2", "m").count()).isEqualTo(2);
    }
}
