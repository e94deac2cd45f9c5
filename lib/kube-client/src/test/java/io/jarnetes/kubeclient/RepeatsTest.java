package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubeclient.http.ClientRequest;
import io.jarnetes.kubeclient.http.Transport;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class RepeatsTest {
    private static final Duration LONG = Duration.ofMinutes(1);

    @ParameterizedTest
    @CsvSource({
        "true, 429, 0, 11",
        "true, 503, 0, 11",
        "true, 429, soon, 1",
        "true, 403, 0, 1",
        "true, 429, 3600, 1",
        "false, 429, 0, 1"
    })
    void componentsObeyRetryAfter(boolean component, int status, String after, int expected)
            throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        requests.incrementAndGet();
                        exchange.getRequestBody().readAllBytes();
                        exchange.getResponseHeaders().set("Retry-After", after);
                        exchange.sendResponseHeaders(status, -1);
                    }
                });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        KubeConfig config = new KubeConfig(url, null, null, null, null, false);
        try (ApiClient client =
                component
                        ? ApiClient.connect(config, "test", new Metrics())
                        : ApiClient.connect(config, "test")) {
            assertThatThrownBy(() -> client.withOwnLimit().create("/pods", Json.of()))
                    .isInstanceOfSatisfying(
                            ApiException.class, e -> assertThat(e.code()).isEqualTo(status));
            assertThat(requests).hasValue(expected);
        } finally {
            server.stop(0);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /refuse, true",
        "POST, /away, true",
        "GET, /drop, true",
        "POST, /drop, false",
        "POST, /reset, false"
    })
    void aWriteIsRepeatedOnlyIfItWasNotProcessed(String method, String path, boolean repeated)
            throws InterruptedException {
        try (Http2Server server = new Http2Server(10);
                Transport http = new Transport(server.url(), server.clientTls(), LONG)) {
            ClientRequest request = new ClientRequest(method, path, List.of(), null);
            Repeats repeats = new Repeats(10, LONG);
            List<Integer> codes = new ArrayList<>();
            if (repeated) {
                assertThat(repeats.send(http, request, codes::add).code()).isEqualTo(200);
            } else {
                assertThatThrownBy(() -> repeats.send(http, request, codes::add))
                        .isInstanceOf(ApiException.class);
            }
            assertThat(codes).hasSize(repeated ? 1 : 0);
        }
    }
}
