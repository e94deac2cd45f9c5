package io.jarnetes.apiserver.server.endpoints.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.FakeKubelet;
import io.jarnetes.apiserver.server.FakeKubelet.Call;
import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.apiserver.server.http.Requests;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.net.client.RemoteServer;
import io.jarnetes.net.proxy.ReverseProxy;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a proxy sends to a Pod, and what it makes of the response. */
@Timeout(120)
class ProxyRequestsTest {

    private static final String PROXY = "/api/v1/namespaces/ns/pods/p:80/proxy";

    private final ProxyLinks links = new ProxyLinks("/P", "pod:80", "front");

    @Test
    void requestsPassAGatewayWithTheirQueryUnchanged() throws Exception {
        try (FakeKubelet far = new FakeKubelet(TestIdentity.of("127.0.0.1"))) {
            SocketTls tls = new SocketTls(null, null);
            var way =
                    new RemoteServer.Way(
                            List.of(new InetSocketAddress("127.0.0.1", far.port())),
                            new RemoteServer.Gateway("127.0.0.1", far.port(), tls));
            Backend pod = new Backend("pod", 80, way, tls, Duration.ofMinutes(1));
            Requests.Response response = new Requests.Response();
            Thread proxy =
                    Thread.startVirtualThread(() ->
                            ProxyRequests.forward(
                                    pod,
                                    Requests.get(PROXY + "/../a%20b//c@d/?z&a=%2f;"),
                                    List.of(),
                                    response));
            try (Call gateway = far.next()) {
                assertThat(gateway.head()).startsWith("CONNECT 127.0.0.1:" + far.port() + " ");
                gateway.send("HTTP/1.1 200 OK~~");
                Call call = far.over(gateway.socket());
                assertThat(call.head())
                        .startsWith("GET /a%20b/c@d/?z&a=%2f; ")
                        .contains("X-Forwarded-Uri: " + PROXY);
                call.send("HTTP/1.1 302 X~Location: /next~Content-Length: 0~~");
                proxy.join();
            }
            assertThat(response.status()).isEqualTo(302);
            assertThat(response.header("Location")).isEqualTo(PROXY + "/next");

            Requests.Response root = new Requests.Response();
            ProxyRequests.forward(pod, Requests.get(PROXY + "?a=b"), List.of(), root);
            assertThat(root.status()).isEqualTo(301);
            assertThat(root.header("Location")).isEqualTo(PROXY + "/?a=b");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "/, /P/",
        "/a?b=/c#d, /P/a?b=/c#d",
        "/P/a, /P/a",
        "a/b, a/b",
        "http://pod/a, /P/a",
        "//pod:80/a, /P/a",
        "https://front/a, https://front/P/a",
        "//other, //other",
        "http://other/a, http://other/a"
    })
    void linksToTheServerGetThePrefix(String link, String rewritten) {
        assertThat(links.rewrite(link)).isEqualTo(rewritten);
    }

    private String page(String type, String encoding, InputStream body) throws IOException {
        ReverseProxy.Reply reply =
                new ReverseProxy.Reply(200, List.of(), body)
                        .with("Content-Type", type)
                        .with("Content-Encoding", encoding);
        return new String(links.apply(reply).body().readAllBytes(), UTF_8);
    }

    /** Each page is given as it comes out, and is read a byte at a time. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<a href=\"/P/x\">ä</a>",
                "1 < 2 <IMG alt='a>b' ismap SRC = '/P/x' usemap=/P/y><a/href=/P/z >",
                "<p href=/x><a title=/x data-href=/x href>href=/x",
                "<!-- <a href=/x> ---><!DOCTYPE html><a href=''><a href=/P/x>",
                "<script src=/P/x>'<a href=/x>'</SCRIPT><form action='/P/"
            })
    void onlyLinksOfPagesChange(String rewritten) throws IOException {
        InputStream slow =
                new ByteArrayInputStream(rewritten.replace("/P", "").getBytes(UTF_8)) {
                    @Override
                    public synchronized int read(byte[] bytes, int offset, int length) {
                        return super.read(bytes, offset, 1);
                    }
                };
        assertThat(page("text/html; charset=utf-8", "", slow)).isEqualTo(rewritten);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "deflate"})
    void compressedPagesWithLongLinksAreRewritten(String encoding) throws IOException {
        String html = "<a href='/" + "x".repeat(100_000) + "'>";
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out =
                encoding.equals("gzip")
                        ? new GZIPOutputStream(packed)
                        : new DeflaterOutputStream(packed)) {
            out.write(html.getBytes(UTF_8));
        }
        assertThat(page("text/html", encoding, new ByteArrayInputStream(packed.toByteArray())))
                .isEqualTo(html.replace("/", "/P/"));
        assertThat(page("text/html", encoding, InputStream.nullInputStream()))
                .as("for HEAD")
                .isEmpty();
        assertThat(page("text/plain", "", new ByteArrayInputStream(html.getBytes(UTF_8))))
                .isEqualTo(html);
    }
}
