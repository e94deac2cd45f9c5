package io.jarnetes.kubeclient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.jarnetes.kubeclient.http.ClientLoop;
import io.jarnetes.kubeclient.http.ClientRequest;
import io.jarnetes.kubeclient.http.ClientResponse;
import io.jarnetes.kubeclient.http.HttpStream;
import io.jarnetes.kubeclient.http.Transport;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.tests.support.TestPorts;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Requests over real sockets. */
@Timeout(30)
class TransportTest {

    private static final Duration CONNECT = Duration.ofSeconds(10);

    private static ClientRequest get(String path) {
        return new ClientRequest("GET", path, List.of(Map.entry("x-test", "yes")), null);
    }

    private static <T> T await(CompletableFuture<T> future) throws Exception {
        return future.get(20, TimeUnit.SECONDS);
    }

    private static String text(ClientResponse response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @Test
    void manyRequestsShareAConnection() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            List<CompletableFuture<ClientResponse>> responses = new ArrayList<>();
            for (int i = 0; i < 50; i++) {
                byte[] body = ("body " + i).getBytes(StandardCharsets.UTF_8);
                responses.add(
                        transport.send(
                                new ClientRequest(
                                        "POST",
                                        "/echo",
                                        List.of(Map.entry("x-test", "" + i)),
                                        body)));
            }
            for (int i = 0; i < 50; i++) {
                ClientResponse response = await(responses.get(i));
                assertThat(response.successful()).isTrue();
                assertThat(text(response)).isEqualTo("POST /echo " + i + " body " + i);
            }
            assertThat(server.connections()).isEqualTo(1);
        }
    }

    @Test
    void opensMoreConnectionsAtTheStreamLimit() throws Exception {
        try (Http2Server server = new Http2Server(2);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            List<CompletableFuture<HttpStream>> streams = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                streams.add(transport.stream(get("/open")));
            }
            for (CompletableFuture<HttpStream> stream : streams) {
                assertThat(await(stream).code()).isEqualTo(200);
            }
            assertThat(server.connections()).isEqualTo(3);
        }
    }

    @Test
    void anUnreadBodyDoesNotBlockOtherRequests() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            HttpStream large = await(transport.stream(get("/large")));
            for (int i = 0; i < 20; i++) {
                assertThat(text(await(transport.send(get("/echo"))))).isEqualTo("GET /echo yes ");
            }
            assertThat(server.largeWritten()).isFalse();
            assertThat(large.body().readAllBytes()).hasSize(Http2Server.LARGE_BYTES);
            assertThat(server.connections()).isEqualTo(1);
        }
    }

    @Test
    void closingAStreamCancelsItAtTheServer() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            await(transport.stream(get("/open"))).body().close();
            await(server.closedEarly());
        }
    }

    @Test
    void cancellingARequestCancelsItAtTheServer() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            CompletableFuture<ClientResponse> never = transport.send(get("/open"));
            // When a later request is answered, the server has also started on the first one.
            await(transport.send(get("/echo")));
            never.cancel(true);
            await(server.closedEarly());
        }
    }

    @Test
    void aResetFailsOnlyItsOwnRequest() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            HttpStream open = await(transport.stream(get("/open")));
            assertThatThrownBy(() -> await(transport.send(get("/reset"))))
                    .hasRootCauseInstanceOf(IOException.class)
                    .hasStackTraceContaining("reset the stream");
            assertThat(text(await(transport.send(get("/echo"))))).startsWith("GET");
            assertThat(server.connections()).isEqualTo(1);
            open.body().close();
        }
    }

    @Test
    void afterGoAwayANewConnectionIsOpened() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            HttpStream open = await(transport.stream(get("/open")));
            assertThat(text(await(transport.send(get("/leave"))))).isEqualTo("bye");
            assertThat(text(await(transport.send(get("/echo"))))).startsWith("GET");
            assertThat(server.connections()).isEqualTo(2);
            open.body().close();
        }
    }

    @Test
    void closingFailsOpenRequests() throws Exception {
        try (Http2Server server = new Http2Server(100)) {
            Transport transport = new Transport(server.url(), server.clientTls(), CONNECT);
            HttpStream open = await(transport.stream(get("/open")));
            transport.close();
            assertThatThrownBy(() -> open.body().read()).isInstanceOf(IOException.class);
            assertThatThrownBy(() -> await(transport.send(get("/echo"))))
                    .hasRootCauseInstanceOf(IOException.class)
                    .hasStackTraceContaining("closed");
        }
    }

    @Test
    void aSharedLoopOutlivesAllButItsLastClient() throws Exception {
        ClientLoop loop = new ClientLoop();
        try (Http2Server server = new Http2Server(100)) {
            SslContext tls = server.clientTls();
            try (Transport staying = new Transport(config(server), CONNECT, () -> tls, loop)) {
                Transport leaving = new Transport(config(server), CONNECT, () -> tls, loop);
                HttpStream open = await(leaving.stream(get("/open")));
                // A second close must not take the loop from the other client.
                leaving.close();
                leaving.close();
                assertThatThrownBy(() -> open.body().read()).isInstanceOf(IOException.class);
                assertThat(await(staying.send(get("/echo"))).code()).isEqualTo(200);
            }
        }
    }

    @Test
    void fallsBackToHttp1() throws Exception {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/base/",
                exchange -> {
                    byte[] body =
                            (exchange.getRequestMethod() + " " + exchange.getRequestURI())
                                    .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(404, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        server.start();
        String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/base";
        try (Transport transport = new Transport(url, null, CONNECT)) {
            List<CompletableFuture<ClientResponse>> responses = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                responses.add(transport.send(get("/" + i)));
            }
            for (int i = 0; i < 5; i++) {
                ClientResponse response = await(responses.get(i));
                assertThat(response.code()).isEqualTo(404);
                assertThat(text(response)).isEqualTo("GET /base/" + i);
            }
            HttpStream stream = await(transport.stream(get("/s")));
            assertThat(new String(stream.body().readAllBytes(), StandardCharsets.UTF_8))
                    .isEqualTo("GET /base/s");
            assertThat(text(await(transport.send(get("/t"))))).isEqualTo("GET /base/t");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aRefusedConnectionIsRetriedByTheNextRequest() throws Exception {
        int port = TestPorts.take(1).get(0);
        try (Transport transport = new Transport("http://127.0.0.1:" + port, null, CONNECT)) {
            for (int i = 0; i < 3; i++) {
                assertThatThrownBy(() -> await(transport.send(get("/"))))
                        .hasRootCauseInstanceOf(IOException.class)
                        .hasStackTraceContaining("Connection refused");
            }
        }
    }

    @Test
    void aTokenWithALineBreakFailsItsRequest() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Transport transport = new Transport(server.url(), server.clientTls(), CONNECT)) {
            ClientRequest request =
                    new ClientRequest(
                            "GET", "/echo", List.of(Map.entry("Authorization", "a\nb")), null);
            assertThatThrownBy(() -> await(transport.send(request)))
                    .hasMessageEndingWith("invalid header field value for \"Authorization\"");
        }
    }

    @Test
    void aCertificateOfAnotherAuthorityIsRejected() throws Exception {
        try (Http2Server server = new Http2Server(100);
                Http2Server other = new Http2Server(100);
                Transport transport = new Transport(server.url(), other.clientTls(), CONNECT)) {
            assertThatThrownBy(() -> await(transport.send(get("/echo"))))
                    .hasMessageContaining("signed by unknown authority");
        }
    }

    /** As in client-go, which dials again when the client certificate was replaced. */
    @Test
    void newCredentialsOpenANewConnection() throws Exception {
        try (Http2Server server = new Http2Server(10)) {
            AtomicReference<SslContext> credentials = new AtomicReference<>(server.clientTls());
            try (Transport transport =
                    new Transport(config(server), CONNECT, credentials::get, new ClientLoop())) {
                ClientRequest request = new ClientRequest("GET", "/echo", List.of(), null);
                transport.send(request).get(10, TimeUnit.SECONDS);
                transport.send(request).get(10, TimeUnit.SECONDS);
                assertThat(server.connections()).isEqualTo(1);
                credentials.set(server.clientTls());
                transport.send(request).get(10, TimeUnit.SECONDS);
                assertThat(server.connections()).isEqualTo(2);
            }
        }
    }

    private static KubeConfig config(Http2Server server) {
        return new KubeConfig(server.url(), null, null, null, null, false);
    }
}
