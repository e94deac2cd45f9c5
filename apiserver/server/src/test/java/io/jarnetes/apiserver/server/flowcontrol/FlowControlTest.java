package io.jarnetes.apiserver.server.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.apiserver.server.authentication.UserInfo;
import io.jarnetes.apiserver.server.authorization.Attributes;
import io.jarnetes.apiserver.server.informers.Informer;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.support.Eventually;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

@Timeout(30)
class FlowControlTest {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private final Metrics metrics = new Metrics();
    private FlowControl control = new FlowControl(10, Duration.ofMinutes(1), () -> {}, metrics);

    private static ObjectNode object(String name, JsonNode spec) {
        ObjectNode object = Trees.object();
        object.putObject("metadata").put("name", name).put("uid", "uid-" + name);
        object.set("spec", spec);
        return object;
    }

    private void level(String name, String spec) {
        control.levels().put(name, object(name, MAPPER.readTree(spec)));
    }

    /** Creates a level, and a schema that assigns the user with the same name to it. */
    private void user(String name, int shares, String more) {
        level(
                name,
                "{\"type\":\"Limited\",\"limited\":{\"nominalConcurrencyShares\":"
                        + shares
                        + more
                        + "}}");
        String rule =
                "{\"subjects\":[{\"kind\":\"User\",\"user\":{\"name\":\"%s\"}}],\"nonResourceRules\":[{\"verbs\":[\"*\"],\"nonResourceURLs\":[\"*\"]}]}"
                        .formatted(name);
        control.schemas()
                .put(
                        name,
                        object(
                                name,
                                MAPPER.readTree(
                                        "{\"distinguisherMethod\":{\"type\":\"ByUser\"},\"priorityLevelConfiguration\":{\"name\":\"%s\"},\"rules\":[%s]}"
                                                .formatted(name, rule))));
    }

    private static final String REJECT = ",\"limitResponse\":{\"type\":\"Reject\"}";
    private static final String QUEUE =
            ",\"limitResponse\":{\"type\":\"Queue\",\"queuing\":{\"queues\":4,\"handSize\":2,\"queueLengthLimit\":2}}";
    private static final String ALONE = ",\"borrowingLimitPercent\":0";

    private Seat enter(String user) throws TooManyRequestsException {
        return enter(user, new AtomicBoolean(), new AtomicReference<>());
    }

    private Seat enter(String user, AtomicBoolean gone, AtomicReference<Runnable> onGone)
            throws TooManyRequestsException {
        Attributes asked = Attributes.path(new UserInfo(user, List.of()), "get", "/");
        Flow flow = Objects.requireNonNull(control.classify(asked));
        return control.enter(flow, asked, 1, gone::get, onGone::set);
    }

    /** The numbers are those in kube-apiserver's metrics for the same objects. */
    @Test
    void aDeletedSchemaHasNoSeries() {
        user("ann", 1, "");
        user("bob", 1, "");
        assertThat(metrics.text()).contains("flow_schema=\"ann\"");
        control.schemas().remove("ann");
        assertThat(metrics.text())
                .contains("flow_schema=\"bob\"")
                .doesNotContain("flow_schema=\"ann\"");
    }

    @Test
    void seatLimitsAreUpstreams() throws IOException {
        control = new FlowControl(600, Duration.ofMinutes(1), () -> {}, metrics);
        Map<String, ObjectNode> levels = new HashMap<>();
        try (InputStream in =
                Informer.class.getResourceAsStream(
                        "/io/jarnetes/apiserver/server/registry/flowcontrol/flowcontrol.json")) {
            MAPPER.readTree(in)
                    .path("prioritylevelconfigurations")
                    .properties()
                    .forEach(each ->
                            levels.put(each.getKey(), object(each.getKey(), each.getValue())));
        }
        control.levels().replace(levels);
        assertThat(metrics.text().lines().filter(line -> line.matches("\\w+_limit_seats.*")))
                .containsExactly(
                        limit("lower", "catch-all", 13),
                        limit("lower", "exempt", 0),
                        limit("lower", "global-default", 24),
                        limit("lower", "leader-election", 25),
                        limit("lower", "node-high", 73),
                        limit("lower", "system", 50),
                        limit("lower", "workload-high", 49),
                        limit("lower", "workload-low", 24),
                        limit("nominal", "catch-all", 13),
                        limit("nominal", "exempt", 0),
                        limit("nominal", "global-default", 49),
                        limit("nominal", "leader-election", 25),
                        limit("nominal", "node-high", 98),
                        limit("nominal", "system", 74),
                        limit("nominal", "workload-high", 98),
                        limit("nominal", "workload-low", 245),
                        limit("upper", "catch-all", 613),
                        limit("upper", "exempt", 600),
                        limit("upper", "global-default", 649),
                        limit("upper", "leader-election", 625),
                        limit("upper", "node-high", 698),
                        limit("upper", "system", 674),
                        limit("upper", "workload-high", 698),
                        limit("upper", "workload-low", 845));
    }

    private static String limit(String which, String level, int seats) {
        return "apiserver_flowcontrol_%s_limit_seats{priority_level=\"%s\"} %d"
                .formatted(which, level, seats);
    }

    @Test
    void aFullLevelRejects() throws Exception {
        user("ann", 2, ALONE + REJECT);
        user("bob", 8, ALONE + REJECT);
        try (Seat one = enter("ann")) {
            Seat two = enter("ann");
            assertThatThrownBy(() -> enter("ann"))
                    .isInstanceOf(TooManyRequestsException.class)
                    .hasMessage("concurrency-limit");
            enter("bob").close();
            two.close();
            enter("ann").close();
            assertThat(one.width()).isEqualTo(1);
        }
        assertThat(metrics.text())
                .contains(
                        "apiserver_flowcontrol_rejected_requests_total{flow_schema=\"ann\",priority_level=\"ann\",reason=\"concurrency-limit\"}"
                                + " 1",
                        "apiserver_flowcontrol_dispatched_requests_total{flow_schema=\"ann\",priority_level=\"ann\"}"
                                + " 3",
                        "apiserver_flowcontrol_current_executing_requests{flow_schema=\"ann\",priority_level=\"ann\"}"
                                + " 0");
    }

    @Test
    void borrowsSeatsFromOtherLevels() throws Exception {
        user("ann", 5, REJECT);
        user("bob", 5, ",\"lendablePercent\":60" + REJECT);
        Deque<Seat> seats = new ArrayDeque<>();
        for (int i = 0; i < 8; i++) {
            seats.add(enter("ann"));
        }
        // Bob's level doesn't lend its last two seats.
        assertThatThrownBy(() -> enter("ann")).hasMessage("concurrency-limit");
        seats.add(enter("bob"));
        seats.add(enter("bob"));
        assertThatThrownBy(() -> enter("bob")).hasMessage("concurrency-limit");
        seats.remove().close();
        seats.add(enter("bob"));
        seats.forEach(Seat::close);
    }

    @Test
    void aQueuedRequestGetsTheNextFreeSeat() throws Exception {
        user("ann", 1, ALONE + QUEUE);
        user("bob", 9, ALONE + REJECT);
        Seat first = enter("ann");
        CountDownLatch served = new CountDownLatch(1);
        Thread.ofVirtual()
                .start(() -> {
                    try (Seat seat = enter("ann")) {
                        served.countDown();
                    } catch (TooManyRequestsException e) {
                        throw new IllegalStateException(e);
                    }
                });
        Eventually.until("the request to wait", () -> inQueue("ann") == 1);
        assertThat(served.getCount()).isEqualTo(1);
        first.close();
        served.await();
        Eventually.until("an empty queue", () -> inQueue("ann") == 0);
    }

    private int inQueue(String name) {
        String start = "apiserver_flowcontrol_current_inqueue_requests{flow_schema=\"" + name;
        return metrics.text()
                .lines()
                .filter(line -> line.startsWith(start))
                .mapToInt(line -> Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1)))
                .sum();
    }

    @Test
    void queuesHaveALengthLimitAndATimeout() throws Exception {
        control = new FlowControl(10, Duration.ofMillis(1), () -> {}, metrics);
        user("ann", 1, ALONE + QUEUE);
        user("bob", 9, ALONE + REJECT);
        try (Seat first = enter("ann")) {
            assertThat(first.refused()).isFalse();
            assertThatThrownBy(() -> enter("ann")).hasMessage("time-out");
        }
        control = new FlowControl(10, Duration.ofMinutes(1), () -> {}, metrics);
        user("ann", 1, ALONE + QUEUE);
        user("bob", 9, ALONE + REJECT);
        AtomicBoolean gone = new AtomicBoolean();
        List<Runnable> wakers = Collections.synchronizedList(new ArrayList<>());
        List<String> reasons = Collections.synchronizedList(new ArrayList<>());
        try (Seat first = enter("ann")) {
            assertThat(first.refused()).isFalse();
            for (int i = 0; i < 4; i++) {
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                Attributes asked =
                                        Attributes.path(new UserInfo("ann", List.of()), "get", "/");
                                Flow flow = Objects.requireNonNull(control.classify(asked));
                                control.enter(flow, asked, 1, gone::get, wakers::add).close();
                            } catch (TooManyRequestsException e) {
                                reasons.add(String.valueOf(e.getMessage()));
                            }
                        });
            }
            // The flow has two queues, which hold two requests each.
            Eventually.until("four waiting requests", () -> wakers.size() == 4);
            assertThatThrownBy(() -> enter("ann")).hasMessage("queue-full");
            gone.set(true);
            wakers.forEach(Runnable::run);
            Eventually.until("all requests to be rejected", () -> reasons.size() == 4);
            assertThat(reasons).containsOnly("cancelled");
        }
    }

    @Test
    void exemptRequestsNeverWait() throws Exception {
        user("ann", 10, REJECT);
        level("ann", "{\"type\":\"Exempt\"}");
        Deque<Seat> seats = new ArrayDeque<>();
        for (int i = 0; i < 50; i++) {
            seats.add(enter("ann"));
        }
        seats.forEach(Seat::close);
    }

    @Test
    void aSchemaWithoutAPriorityLevelMatchesNothing() {
        user("ann", 10, REJECT);
        control.levels().remove("ann");
        assertThat(control.classify(Attributes.path(new UserInfo("ann", List.of()), "get", "/")))
                .isNull();
    }

    /**
     * Random requests and changes of the configuration: no request may wait for ever, and no seat
     * may be lost.
     */
    @Test
    void allSeatsAreReturned() throws Exception {
        Random random = new Random(7);
        user("ann", 3, ",\"lendablePercent\":50" + QUEUE.replace(":2}}", ":1000}}"));
        user("bob", 7, ",\"lendablePercent\":90" + QUEUE.replace(":2}}", ":1000}}"));
        CountDownLatch done = new CountDownLatch(2000);
        try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
            for (int i = 0; i < 2000; i++) {
                String user = random.nextBoolean() ? "ann" : "bob";
                executor.execute(() -> {
                    try (Seat seat = enter(user)) {
                        Thread.yield();
                        assertThat(seat.refused()).isFalse();
                    } catch (TooManyRequestsException e) {
                        throw new IllegalStateException(e);
                    } finally {
                        done.countDown();
                    }
                });
                if (i % 100 == 0) {
                    user(
                            "ann",
                            1 + random.nextInt(9),
                            QUEUE.replace(":2}}", ":1000}}")
                                    .replace(
                                            "\"queues\":4",
                                            "\"queues\":" + (2 + random.nextInt(9))));
                }
            }
            done.await();
        }
        assertThat(metrics.text())
                .contains(
                        "current_executing_seats{flow_schema=\"ann\",priority_level=\"ann\"} 0\n",
                        "current_executing_seats{flow_schema=\"bob\",priority_level=\"bob\"} 0\n",
                        "current_inqueue_requests{flow_schema=\"ann\",priority_level=\"ann\"} 0\n");
        user("ann", 1, ALONE + REJECT);
        user("bob", 9, ALONE + REJECT);
        try (Seat only = enter("ann")) {
            assertThat(only.refused()).isFalse();
            assertThatThrownBy(() -> enter("ann")).hasMessage("concurrency-limit");
        }
    }
}
