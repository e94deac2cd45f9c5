package io.jarnetes.kubeclient.informers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jarnetes.base.Supervisor;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ReflectorTest {

    private record Request(String query, long nanos) {}

    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();
    private final AtomicInteger count = new AtomicInteger();

    /** A list, a watch that is throttled, one that has expired, and then only refusals. */
    private void answer(HttpExchange exchange) throws IOException {
        requests.add(new Request(exchange.getRequestURI().getQuery(), System.nanoTime()));
        int code = List.of(200, 429, 410, 403).get(Math.min(count.getAndIncrement(), 3));
        if (code == 429) {
            exchange.getResponseHeaders().set("Retry-After", "1");
        }
        String body = code == 200 ? "{\"metadata\":{\"resourceVersion\":\"7\"}}" : "refused";
        try (exchange) {
            exchange.sendResponseHeaders(code, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    @Test
    void waitsAsAskedNeverListsAnOlderStateAndReportsLastingFailures() throws Exception {
        HttpServer server =
                HttpServer.create(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        0,
                        "/",
                        this::answer);
        server.start();
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        Log log = new KlogLog(output, false, 0, "test");
        KubeConfig config =
                new KubeConfig(
                        "http://127.0.0.1:" + server.getAddress().getPort(),
                        null,
                        null,
                        null,
                        null,
                        false);
        try (ApiClient client = ApiClient.connect(config, "test/v1");
                Informer informer =
                        new Informer(
                                client,
                                Resource.PODS,
                                "/pods",
                                "",
                                new PartTable(),
                                log,
                                new Supervisor(log, failure -> {}))) {
            informer.start();

            assertThat(requests.take().query()).isEqualTo("resourceVersion=0");
            Request throttled = requests.take();
            Request again = requests.take();
            assertThat(again.query()).contains("watch=1", "resourceVersion=7");
            assertThat(again.nanos() - throttled.nanos()).isGreaterThanOrEqualTo(1_000_000_000);
            assertThat(requests.take().query()).isEqualTo("resourceVersion=&limit=5000");
            Eventually.until(
                    "an error in the log",
                    () -> output.toString(UTF_8).matches("(?s)E.*Failed to watch.*refused.*"));
        } finally {
            server.stop(0);
        }
    }
}
