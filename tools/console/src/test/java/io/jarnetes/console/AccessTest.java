package io.jarnetes.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.KlogLog;
import io.jarnetes.tests.support.Eventually;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Who gets in. The requests are written out, because HTTP clients won't send most of them. */
class AccessTest {
    private static final String HOST = "Host: localhost:7";
    private static final String JSON = "Content-Type: application/json";

    private final AtomicInteger starts = new AtomicInteger();
    private final AtomicInteger changes = new AtomicInteger();
    private final List<AtomicInteger> polls = new CopyOnWriteArrayList<>();
    private final ByteArrayOutputStream log = new ByteArrayOutputStream();
    private Tab tab;

    AccessTest() throws IOException {
        tab = open(false);
    }

    private Tab open(boolean readOnly) throws IOException {
        return new Tab(
                readOnly,
                new KlogLog(log, false, 10, "test"),
                _ ->
                        List.of(routes -> {
                            starts.incrementAndGet();
                            routes.get("/api/look", call -> Map.of("n", call.number("n", 1, 1, 9)));
                            routes.post("/api/change", _ -> changes.incrementAndGet());
                            routes.get(
                                    "/api/broken",
                                    _ -> {
                                        throw new IllegalStateException("a bug");
                                    });
                            routes.events(
                                    "large",
                                    () -> {
                                        AtomicInteger count = new AtomicInteger();
                                        polls.add(count);
                                        return () -> count.incrementAndGet() + "x".repeat(4 << 20);
                                    });
                        }));
    }

    @AfterEach
    void theTokenIsInNoLog() {
        tab.close();
        assertThat(log.toString(UTF_8)).doesNotContain(tab.token);
    }

    private String bearer() {
        return "Authorization: Bearer " + tab.token;
    }

    private Socket begin(String line, String body, String... headers) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(64 << 10);
        socket.connect(new InetSocketAddress("127.0.0.1", tab.console.port()));
        String request =
                line
                        + " HTTP/1.1\r\n"
                        + String.join("\r\n", headers)
                        + "\r\nConnection: close\r\nContent-Length: "
                        + body.length()
                        + "\r\n\r\n"
                        + body;
        socket.getOutputStream().write(request.getBytes(UTF_8));
        return socket;
    }

    private String send(String line, String body, String... headers) throws IOException {
        try (Socket socket = begin(line, body, headers)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    private int status(String line, String... headers) throws IOException {
        try (Socket socket = begin(line, "", headers)) {
            return status(socket);
        }
    }

    private static int status(Socket socket) throws IOException {
        return Integer.parseInt(
                new String(socket.getInputStream().readNBytes(12), UTF_8).substring(9));
    }

    private String logIn(String token) throws IOException {
        return send("POST /api/session", "{\"token\":\"" + token + "\"}", HOST, JSON);
    }

    @Test
    void theCookieThatOtherPortsReceiveIsNotEnough() throws IOException {
        String answer = logIn(tab.token);
        assertThat(answer)
                .contains("Set-Cookie: jarnetes-console-7=", "; HttpOnly; SameSite=Strict")
                .doesNotContain(tab.token);
        String half = answer.replaceAll("(?s).*jarnetes-console-7=(\\w+).*", "$1");
        String proof = answer.replaceAll("(?s).*\"proof\":\"(\\w+).*", "$1");
        String cookie = "Cookie: jarnetes-console-7=planted; jarnetes-console-7=" + half;

        assertThat(status("GET /api/look", HOST)).isEqualTo(401);
        assertThat(status("GET /api/look", HOST, cookie)).isEqualTo(401);
        assertThat(status("GET /api/events", HOST, cookie)).isEqualTo(401);
        assertThat(status("GET /api/look", HOST, cookie, "X-Console-Proof: " + half))
                .isEqualTo(401);
        assertThat(status("GET /api/look", HOST, "Authorization: Bearer " + half)).isEqualTo(401);
        assertThat(status("GET /api/look", HOST, "X-Console-Proof: " + proof)).isEqualTo(401);
        assertThat(logIn(half)).startsWith("HTTP/1.1 401").doesNotContain("Set-Cookie");
        assertThat(logIn("")).startsWith("HTTP/1.1 401");
        assertThat(starts).as("nothing is loaded for strangers").hasValue(0);

        assertThat(status("GET /api/look", HOST, cookie, "X-Console-Proof: " + proof))
                .isEqualTo(200);
        assertThat(status("GET /api/events?only=none&proof=" + proof, HOST, cookie)).isEqualTo(200);
        assertThat(starts).hasValue(1);
    }

    @Test
    void otherHostsAndPagesAreRefusedEvenWithTheToken() throws IOException {
        for (String host :
                List.of(
                        "example.test",
                        "localhost.example.test:7",
                        "127.0.0.1.example.test",
                        "0.0.0.0:7")) {
            assertThat(status("GET /api/look", "Host: " + host, bearer())).as(host).isEqualTo(403);
            assertThat(status("GET /", "Host: " + host)).as(host).isEqualTo(403);
        }
        for (String from :
                List.of(
                        "Origin: http://localhost:8",
                        "Origin: null",
                        "Sec-Fetch-Site: same-site",
                        "Sec-Fetch-Site: cross-site")) {
            assertThat(status("POST /api/change", HOST, bearer(), JSON, from))
                    .as(from)
                    .isEqualTo(403);
            assertThat(send("OPTIONS /api/change", "", HOST, from))
                    .doesNotContain("Access-Control");
        }
        assertThat(status("POST /api/change", HOST, bearer(), "Content-Type: text/plain"))
                .isEqualTo(400);
        assertThat(status("GET /api/change", HOST, bearer())).isEqualTo(404);
        assertThat(changes).hasValue(0);
        assertThat(status("POST /api/change", HOST, bearer(), JSON, "Origin: http://localhost:7"))
                .isEqualTo(200);
        assertThat(changes).hasValue(1);
    }

    @Test
    void readOnlyChangesNothing() throws IOException {
        tab.close();
        tab = open(true);
        assertThat(logIn(tab.token)).startsWith("HTTP/1.1 200");
        assertThat(status("GET /api/look", HOST, bearer())).isEqualTo(200);
        assertThat(send("POST /api/change", "", HOST, bearer(), JSON))
                .contains("\"code\":\"read-only\"");
        assertThat(changes).hasValue(0);
    }

    @Test
    void onlyThePagesFilesAreServed() throws IOException {
        assertThat(send("GET /?token=" + tab.token, "", HOST))
                .startsWith("HTTP/1.1 200")
                .contains("text/html", "default-src 'none'", "frame-ancestors 'none'", "nosniff")
                .doesNotContain("unsafe-", tab.token);
        for (String path :
                List.of(
                        "/../web/index.html",
                        "/%2e%2e/web/index.html",
                        "/webjars/../../../io/jarnetes/console/web/index.html",
                        "/../Console.class",
                        "/webjars/",
                        "/none.js")) {
            assertThat(status("GET " + path, HOST)).as(path).isEqualTo(404);
        }
        assertThat(starts).hasValue(0);
    }

    @Test
    void errorsDoNotRepeatTheToken() throws IOException {
        assertThat(send("GET /?token=" + tab.token + "%zz", "", HOST))
                .startsWith("HTTP/1.1 400")
                .doesNotContain(tab.token);
        assertThat(send("POST /api/session", "{\"token\":x" + tab.token, HOST, JSON))
                .startsWith("HTTP/1.1 400")
                .doesNotContain(tab.token);
        assertThat(tab.get("look", "n", 10).toString())
                .contains("n must be a whole number from 1 to 9");
        assertThat(tab.error("broken", "token", tab.token)).isEqualTo("internal");
        assertThat(log.toString(UTF_8)).contains("a bug");
    }

    @Test
    @Tag("slow")
    void aTabThatDoesNotReadIsNotFed() throws IOException {
        try (Socket stalled = begin("GET /api/events", "", HOST, bearer())) {
            assertThat(status(stalled)).isEqualTo(200);
            try (Stream<JsonNode> events = tab.events("large")) {
                assertThat(events.limit(12).count()).isEqualTo(12);
            }
            // The kernel's buffers take a few.
            assertThat(polls.getFirst()).hasValueLessThan(7);
        }
    }

    @Test
    void streamsAreLimitedAndGiveTheirPlacesBack() throws IOException {
        String request = "GET /api/events?only=none";
        List<Socket> open = new ArrayList<>();
        while (open.size() < 32) {
            open.add(begin(request, "", HOST, bearer()));
            assertThat(status(open.getLast())).isEqualTo(200);
        }
        assertThat(status(request, HOST, bearer())).isEqualTo(429);
        for (Socket socket : open) {
            socket.close();
        }
        Eventually.until("a free place", () -> status(request, HOST, bearer()) == 200);
    }
}
