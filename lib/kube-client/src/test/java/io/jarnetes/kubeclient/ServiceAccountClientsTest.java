package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.jarnetes.base.ServerTime;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.net.kubeconfig.KubeConfig;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ServiceAccountClientsTest {

    @Test
    void aTokenThatExpiredWhileTheMachineWasSuspendedIsReplaced() throws IOException {
        ManualClock wall = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
        AtomicInteger issued = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        if (exchange.getRequestURI().getPath().endsWith("/token")) {
                            issued.incrementAndGet();
                        }
                        byte[] body = Json.bytes(Json.of("status", Json.of("token", "t")));
                        exchange.sendResponseHeaders(200, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        KubeConfig config =
                new KubeConfig(
                        "http://127.0.0.1:" + server.getAddress().getPort(),
                        null,
                        null,
                        null,
                        null,
                        false);
        try (ApiClient client = ApiClient.connect(config, "test")) {
            ApiClient controller =
                    new ServiceAccountClients(
                                    client, client, "test", new ServerTime(wall), Log.none())
                            .of("a");
            controller.get("/api");
            controller.get("/api");
            assertThat(issued).hasValue(1);
            wall.advance(Duration.ofHours(8));
            controller.get("/api");
            assertThat(issued).hasValue(2);
        } finally {
            server.stop(0);
        }
    }
}
