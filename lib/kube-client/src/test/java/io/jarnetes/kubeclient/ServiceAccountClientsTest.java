package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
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
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ServiceAccountClientsTest {

    private final ManualClock wall = new ManualClock(Instant.parse("2026-01-01T00:00:00Z"));
    private final AtomicInteger issued = new AtomicInteger();
    private volatile boolean accountExists;
    private volatile String accepted = "";
    private HttpServer server;
    private ApiClient manager;
    private ApiClient controller;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        int code = answer(exchange);
                        byte[] body =
                                Json.bytes(
                                        code == 200
                                                ? Json.of("status", Json.of("token", accepted))
                                                : Json.of());
                        exchange.sendResponseHeaders(code, body.length);
                        exchange.getResponseBody().write(body);
                    }
                });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort();
        manager = ApiClient.connect(new KubeConfig(url, null, null, null, null, false), "test");
        controller =
                new ServiceAccountClients(
                                manager, manager, "test", new ServerTime(wall), Log.none())
                        .of("a");
        controller.get("/api");
    }

    private int answer(HttpExchange exchange) {
        String path = exchange.getRequestURI().getPath();
        if (path.endsWith("/serviceaccounts")) {
            accountExists = true;
        } else if (path.endsWith("/token")) {
            if (!accountExists) {
                return 404;
            }
            accepted = "t" + issued.incrementAndGet();
        } else if (!("Bearer " + accepted)
                .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
            return 401;
        }
        return path.equals("/forbidden") ? 403 : 200;
    }

    @AfterEach
    void stop() {
        manager.close();
        server.stop(0);
    }

    @Test
    void aTokenThatExpiredWhileTheMachineWasSuspendedIsReplaced() {
        controller.get("/api");
        assertThat(issued).hasValue(1);
        wall.advance(Duration.ofHours(8));
        controller.get("/api");
        assertThat(issued).hasValue(2);
    }

    @Test
    void aDeletedAccountIsCreatedAgain() {
        accountExists = false;
        accepted = "none";
        assertThatThrownBy(() -> controller.get("/api")).isInstanceOf(ApiException.class);
        controller.get("/api");
        controller.get("/api");
        assertThat(accountExists).isTrue();
        assertThat(issued).hasValue(2);
    }

    @Test
    void aRefusedWatchDropsTheTokenButAMissingPermissionDoesNot() {
        assertThatThrownBy(() -> controller.get("/forbidden")).isInstanceOf(ApiException.class);
        accepted = "none";
        assertThatThrownBy(() -> controller.stream("/api", "*/*", Duration.ofMinutes(1)))
                .isInstanceOf(ApiException.class);
        controller.get("/api");
        assertThat(issued).hasValue(2);
    }
}
