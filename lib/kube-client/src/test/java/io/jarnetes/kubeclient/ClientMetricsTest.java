package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.net.server.WebServer;
import io.jarnetes.tests.support.Scrape;
import java.net.InetSocketAddress;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ClientMetricsTest {

    private static final String COUNT = "rest_client_requests_total";
    private static final String DURATION = "rest_client_request_duration_seconds";

    /** The path is the status code; any other gets no response. */
    private void answer(WebRequest request, ResponseWriter response) {
        if (request.path().matches("/\\d+")) {
            response.sendText(
                    Integer.parseInt(request.path().substring(1)), "application/json", "{}");
        }
    }

    @Test
    void everyKindOfRequestIsCountedOnce() throws Exception {
        Metrics metrics = new Metrics();
        InetSocketAddress here = new InetSocketAddress("127.0.0.1", 0);
        try (WebServer server =
                new WebServer(
                        here, () -> null, Thread::startVirtualThread, this::answer, Log.none())) {
            String host = "127.0.0.1:" + server.port();
            KubeConfig config = new KubeConfig("http://" + host, null, null, null, null, false);
            try (ApiClient client = ApiClient.connect(config, "test", metrics)) {
                long began = System.nanoTime();
                client.withUserAgent("other").create("/201", Json.of());
                double seconds = (System.nanoTime() - began) / 1e9;
                assertThat(new Scrape(metrics.text()).sum(DURATION + "_sum", "verb=POST"))
                        .isPositive()
                        .isLessThanOrEqualTo(seconds);
                client.sendAsync("PUT", "/200", Json.of()).get();
                client.stream("/200", "*/*", Duration.ofMinutes(1)).close();
                assertThatThrownBy(() -> client.get("/404")).isInstanceOf(ApiException.class);
                assertThatThrownBy(() -> client.delete("/lost", null))
                        .isInstanceOf(ApiException.class);
            }
            Scrape scrape = new Scrape(metrics.text());
            assertThat(scrape.sum(COUNT, "host=" + host)).isEqualTo(5);
            assertThat(scrape.sum(COUNT, "method=POST", "code=201")).isEqualTo(1);
            assertThat(scrape.sum(COUNT, "method=PUT", "code=200")).isEqualTo(1);
            assertThat(scrape.sum(COUNT, "method=GET", "code=200")).isEqualTo(1);
            assertThat(scrape.sum(COUNT, "method=GET", "code=404")).isEqualTo(1);
            assertThat(scrape.sum(COUNT, "method=DELETE", "code=<error>")).isEqualTo(1);
            assertThat(scrape.sum(DURATION + "_count", "host=" + host))
                    .as("without the watch")
                    .isEqualTo(4);
        }
    }
}
