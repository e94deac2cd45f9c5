package io.jarnetes.apiserver.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.webhook.KubeconfigServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer;
import io.jarnetes.apiserver.server.webhook.LoopbackServer.Answer;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Tests the way of events through the sinks. */
@Timeout(30)
class AuditSinksTest {

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    @TempDir Path dir;
    private final List<List<String>> batches = Collections.synchronizedList(new ArrayList<>());
    private final Metrics metrics = new Metrics();
    private final AuditMetrics losses = new AuditMetrics(metrics, Log.none());
    private volatile boolean good = true;
    private final AuditSink memory =
            new AuditSink() {
                @Override
                public boolean write(List<AuditEvent> events) {
                    batches.add(
                            events.stream()
                                    .map(event -> event.tree().path("auditID").asString(""))
                                    .toList());
                    return good;
                }

                @Override
                public void close() {
                    batches.add(List.of("closed"));
                }
            };

    private static AuditEvent event(String json) {
        return new AuditEvent(
                (ObjectNode) MAPPER.readTree(json),
                tree -> (tree + "\n").getBytes(StandardCharsets.UTF_8));
    }

    private static AuditEvent id(int id) {
        return event("{\"auditID\":\"" + id + "\"}");
    }

    @Test
    void batchesAreWrittenWhenFull() throws Exception {
        BufferedSink.Settings settings =
                new BufferedSink.Settings(100, 3, Duration.ofHours(1), 0, 0);
        BufferedSink sink = new BufferedSink(memory, settings, losses, Log.none());
        for (int i = 0; i < 7; i++) {
            assertThat(sink.write(List.of(id(i)))).isTrue();
        }
        Eventually.until("two batches", () -> batches.size() == 2);
        assertThat(batches)
                .containsExactlyInAnyOrder(List.of("0", "1", "2"), List.of("3", "4", "5"));
        sink.close();
        assertThat(batches.subList(2, 4)).containsExactly(List.of("6"), List.of("closed"));
    }

    @Test
    void incompleteBatchesAreWrittenAfterAWhile() throws Exception {
        BufferedSink.Settings settings =
                new BufferedSink.Settings(100, 3, Duration.ofMillis(1), 1000, 1);
        try (BufferedSink sink = new BufferedSink(memory, settings, losses, Log.none())) {
            sink.write(List.of(id(1)));
            Eventually.until("a batch", () -> batches.contains(List.of("1")));
            sink.write(List.of(id(2)));
            Eventually.until("another batch", () -> batches.contains(List.of("2")));
        }
    }

    @Test
    void batchesDoNotPileUpBehindAStuckWebhook() throws Exception {
        int most = BufferedSink.MAX_WRITING_EVENTS;
        Semaphore begun = new Semaphore(0);
        Semaphore done = new Semaphore(0);
        AuditSink stuck =
                new AuditSink() {
                    @Override
                    public boolean write(List<AuditEvent> events) {
                        begun.release();
                        done.acquireUninterruptibly();
                        return true;
                    }

                    @Override
                    public void close() {}
                };
        BufferedSink.Settings settings =
                new BufferedSink.Settings(most, most, Duration.ofHours(1), 0, 0);
        try (BufferedSink sink = new BufferedSink(stuck, settings, losses, Log.none())) {
            sink.write(Collections.nCopies(most, id(1)));
            begun.acquire();
            sink.write(Collections.nCopies(most, id(2)));
            Eventually.until(
                    "a dropped batch", () -> metrics.text().contains("\"buffered\"} " + most));
            done.release();
        }
    }

    @Test
    void onlyBlockingStrictFailsRequests() {
        good = false;
        assertThat(memory.write(List.of(id(1)))).isFalse();
        assertThat(AuditSink.forgiving(memory).write(List.of(id(1)))).isTrue();
        AuditSink forgiving = AuditSink.forgiving(memory);
        assertThat(AuditSink.all(List.of(forgiving, memory)).write(List.of(id(1)))).isFalse();
        assertThat(AuditSink.all(List.of(forgiving, forgiving)).write(List.of(id(1)))).isTrue();
    }

    @Test
    void largeEventsAndBatchesAreTruncated() {
        AtomicReference<AuditEvent> last = new AtomicReference<>();
        AuditSink kept =
                new AuditSink() {
                    @Override
                    public boolean write(List<AuditEvent> events) {
                        last.set(events.getLast());
                        return memory.write(events);
                    }

                    @Override
                    public void close() {}
                };
        TruncatingSink sink = new TruncatingSink(kept, 100, 60, losses);
        String long100 = "x".repeat(100);
        sink.write(
                List.of(
                        event("{\"auditID\":\"1\",\"requestObject\":\"" + long100 + "\"}"),
                        event("{\"auditID\":\"" + long100 + "\"}"),
                        id(3),
                        id(4)));
        assertThat(batches).containsExactly(List.of("1"), List.of("3", "4"));
        assertThat(metrics.text()).contains("apiserver_audit_error_total{plugin=\"truncate\"} 1\n");
        sink.write(
                List.of(
                        event(
                                "{\"auditID\":\"1\",\"requestObject\":\""
                                        + long100
                                        + "\",\"annotations\":{\"a\":\"b\"}}")));
        assertThat(new String(last.get().line(), StandardCharsets.UTF_8))
                .isEqualTo(
                        "{\"auditID\":\"1\",\"annotations\":{\"a\":\"b\",\"audit.k8s.io/truncated\":\"true\"}}\n");
    }

    @Test
    void aWebhookGetsEventLists() throws Exception {
        try (LoopbackServer hook = new LoopbackServer(question -> new Answer(200, ""));
                WebhookSink sink =
                        new WebhookSink(
                                new KubeconfigServer(
                                        KubeConfig.load(hook.kubeconfig(dir.resolve("hook"))),
                                        Duration.ofSeconds(5),
                                        Duration.ofMillis(1),
                                        metrics),
                                losses)) {
            assertThat(sink.write(List.of(event("{\"kind\":\"Event\",\"auditID\":\"1\"}"), id(2))))
                    .isTrue();
            assertThat(hook.asked().getFirst().body())
                    .isEqualTo(
                            "{\"kind\":\"EventList\",\"apiVersion\":\"audit.k8s.io/v1\",\"metadata\":{},\"items\":[{\"auditID\":\"1\"},{\"auditID\":\"2\"}]}");
        }
    }

    @Test
    void everyFailureIsRetried() throws Exception {
        try (LoopbackServer hook = new LoopbackServer(question -> new Answer(404, ""));
                WebhookSink sink =
                        new WebhookSink(
                                new KubeconfigServer(
                                        KubeConfig.load(hook.kubeconfig(dir.resolve("hook"))),
                                        Duration.ofSeconds(5),
                                        Duration.ofMillis(1),
                                        metrics),
                                losses)) {
            assertThat(sink.write(List.of(id(1)))).isFalse();
            assertThat(hook.asked()).hasSize(5);
            assertThat(metrics.text())
                    .contains("apiserver_audit_error_total{plugin=\"webhook\"} 1\n")
                    .containsPattern("rest_client_requests_total.code=.404.*POST.. 5\n");
        }
    }

    @Test
    void writesTheLegacyFormat() {
        assertThat(
                        LegacyLine.of(
                                event(
                                                """
                                                {"auditID":"7","stage":"ResponseComplete","verb":"get",
                                                 "requestURI":"/api/v1/pods","sourceIPs":["::1"],
                                                 "user":{"username":"ann","groups":["a","b"]},
                                                 "requestReceivedTimestamp":"2026-01-01T00:00:00Z",
                                                 "responseStatus":{"code":200}}
                                                """)
                                        .tree()))
                .isEqualTo(
                        "2026-01-01T00:00:00Z AUDIT: id=\"7\" stage=\"ResponseComplete\" ip=\"::1\""
                                + " method=\"get\" user=\"ann\" groups=\"\\\"a\\\",\\\"b\\\"\""
                                + " as=\"<self>\" asgroups=\"<lookup>\" namespace=\"<none>\""
                                + " uri=\"/api/v1/pods\" response=\"200\"\n");
    }
}
