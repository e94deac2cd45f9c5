package io.jarnetes.net.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.tls.Tls;
import io.jarnetes.net.TestServers;
import io.jarnetes.net.server.ResponseWriter;
import io.jarnetes.net.server.WebRequest;
import io.jarnetes.tests.support.OpenSsl;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(180)
class UrlClientTest {
    @AutoClose private final TestServers servers = new TestServers();

    private static void describe(WebRequest request, ResponseWriter response) {
        response.sendText(
                200,
                "text/plain",
                String.join(
                        "|",
                        request.method(),
                        request.target(),
                        request.header("Authorization"),
                        new String(request.body(), UTF_8)));
    }

    private static URI at(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    private URI redirecting(int status, String location) throws IOException {
        return at(
                servers.serve((request, response) -> {
                    response.start(status, List.of(Map.entry("Location", location)));
                    response.end();
                }));
    }

    @ParameterizedTest
    @CsvSource({"301, PUT|/b||body", "307, PUT|/b||body", "303, GET|/b||"})
    void aRedirectToAnotherServerLosesTheCredentials(int status, String expected)
            throws IOException {
        URI first = redirecting(status, at(servers.serve(UrlClientTest::describe)) + "/b");
        try (UrlClient client = new UrlClient(List.of())) {
            WholeResponse response =
                    client.send(
                            "PUT",
                            first,
                            Map.of("Authorization", "secret"),
                            "body".getBytes(UTF_8),
                            Duration.ZERO);
            assertThat(response.text(UTF_8)).isEqualTo(expected);
        }
    }

    @Test
    void stopsAfterTenRedirects() throws IOException {
        String url = redirecting(302, "/again").toString();
        try (UrlClient client = new UrlClient(List.of())) {
            assertThatThrownBy(() -> client.get(url, ""))
                    .hasMessage("Get \"/again\": stopped after 10 redirects");
        }
    }

    @Test
    void errorsHideAPassword() throws IOException {
        String url = redirecting(302, "%zz").toString().replace("//", "//user:secret@");
        try (UrlClient client = new UrlClient(List.of())) {
            assertThatThrownBy(() -> client.get(url, ""))
                    .hasMessageStartingWith(
                            "Get \"%s\": failed to parse Location header \"%%zz\"",
                            url.replace("secret", "***"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "c, https://h/a/c",
        "?x=1, https://h/a/b?x=1",
        "'#part', https://h/a/b?q",
        "../../../c/., https://h/c/",
        "/c//d/../e#f, https://h/c//e",
        "//o_o:1, https://o_o:1/",
        "http://o/c/../d?x, http://o/d?x",
        "/c d|\u00e9, https://h/c%20d%7C%E9",
    })
    void resolvesLocationsLikeGo(String location, String expected) throws IOException {
        Hop hop = new Hop("GET", URI.create("https://h/a/b?q"), List.of(), new byte[0], true);
        assertThat(hop.next(location, false).url()).hasToString(expected);
    }

    @ParameterizedTest
    @CsvSource({"https://H/b, true", "http://h:443/b, false", "//h:444, false", "//a.h, false"})
    void credentialsStayWithSchemeHostAndPort(String location, boolean kept) throws IOException {
        List<Map.Entry<String, String>> headers =
                List.of(Map.entry("authorization", "a"), Map.entry("Impersonate-User", "b"));
        Hop first = new Hop("GET", URI.create("https://h:443/a"), headers, new byte[0], true);
        Hop back = first.next(location, false).next("https://h:443/c", false);
        assertThat(back.trusted()).isEqualTo(kept);
        assertThat(back.headers()).isEqualTo(kept ? headers : List.of());
    }

    @Test
    void aProxyGetsTheWholeUrl() throws IOException {
        String url = at(servers.serve(UrlClientTest::describe)) + "/a?b";
        URI proxy = at(servers.serve(UrlClientTest::describe));
        try (UrlClient client = new UrlClient(List.of(), _ -> proxy)) {
            assertThat(client.get(url, "").text(UTF_8)).isEqualTo("GET|" + url + "||");
        }
    }

    @Test
    void httpsGoesThroughATunnelOfTheProxy(@TempDir Path dir) throws Exception {
        OpenSsl.certificate(
                dir,
                "s",
                "EC -pkeyopt ec_paramgen_curve:P-256",
                "s",
                3,
                "subjectAltName=IP:127.0.0.1");
        Tls.Identity identity = Tls.Identity.read(dir.resolve("s.crt"), dir.resolve("s.key"));
        int port =
                servers.serve(
                        Tls.server(identity, List.of(), ClientAuth.NONE), UrlClientTest::describe);
        try (ExecutorService threads = Executors.newCachedThreadPool();
                ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
                UrlClient client = new UrlClient(identity.chain(), _ -> at(proxy.getLocalPort()))) {
            var response =
                    threads.submit(() -> client.get("https://127.0.0.1:" + port + "/a", "key"));
            try (Socket from = proxy.accept();
                    Socket to = new Socket("127.0.0.1", port)) {
                assertThat(TestServers.readUntil(from, "\r\n\r\n"))
                        .startsWith("CONNECT 127.0.0.1:" + port + " HTTP/1.1")
                        .doesNotContain("key");
                from.getOutputStream().write("HTTP/1.1 200 OK\r\n\r\n".getBytes(UTF_8));
                var _ =
                        threads.submit(
                                () -> from.getInputStream().transferTo(to.getOutputStream()));
                var _ =
                        threads.submit(
                                () -> to.getInputStream().transferTo(from.getOutputStream()));
                assertThat(response.get().text(UTF_8)).isEqualTo("GET|/a|key|");
            }
        }
    }
}
