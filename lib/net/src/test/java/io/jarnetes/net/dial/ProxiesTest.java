package io.jarnetes.net.dial;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.net.client.UrlClient;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Both kinds of clients against a proxy that follows a script. Nobody looks up the server. */
@Timeout(180)
class ProxiesTest {
    private static final Duration LONG = Duration.ofMinutes(2);
    private static final String CONNECT =
            "CONNECT far.invalid:443 HTTP/1.1\r\nhost: far.invalid:443\r\n\r\n";

    @AutoClose
    private final ServerSocket listener =
            new ServerSocket(0, 5, InetAddress.ofLiteral("127.0.0.1"));

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NettyTransport.ioHandlers());

    ProxiesTest() throws IOException {}

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    private URI proxy(String start) {
        return URI.create(start + "127.0.0.1:" + listener.getLocalPort());
    }

    /** Expects and says these texts in turn, on one connection. */
    private Future<?> play(String... dialogue) {
        FutureTask<?> played =
                new FutureTask<>(() -> {
                    try (Socket socket = listener.accept()) {
                        for (int i = 0; i < dialogue.length; i += 2) {
                            assertThat(socket.getInputStream().readNBytes(dialogue[i].length()))
                                    .asString(ISO_8859_1)
                                    .isEqualTo(dialogue[i]);
                            socket.getOutputStream().write(dialogue[i + 1].getBytes(ISO_8859_1));
                        }
                        return true;
                    }
                });
        Thread.startVirtualThread(played);
        return played;
    }

    private static String get(URI proxy, String url, Duration time) throws IOException {
        try (UrlClient client = new UrlClient(List.of(), _ -> proxy)) {
            return client.send("GET", URI.create(url), Map.of(), new byte[0], time)
                    .text(ISO_8859_1);
        }
    }

    private Future<?> dial(URI proxy, Duration time) {
        ChannelInboundHandlerAdapter greeter =
                new ChannelInboundHandlerAdapter() {
                    @Override
                    public void channelActive(ChannelHandlerContext context) {
                        context.writeAndFlush(Unpooled.copiedBuffer("hello", ISO_8859_1));
                    }
                };
        return new ChannelDialer(loops.next(), time)
                .dial(proxy, "far.invalid", 443, channel -> channel.pipeline().addLast(greeter));
    }

    @Test
    void aPlainRequestIsForwardedWithTheLogin() throws Exception {
        Future<?> played =
                play(
                        "GET http://far.invalid/a HTTP/1.1\r\nHost: far.invalid\r\n"
                                + "Proxy-Authorization: Basic dTpwQCs=\r\n\r\n",
                        "HTTP/1.0 200 OK\r\n\r\nhi");
        assertThat(get(proxy("http://u:p%40+@"), "http://far.invalid/a", LONG)).isEqualTo("hi");
        played.get();
    }

    @Test
    void aBlockingCallPassesSocks() throws Exception {
        Future<?> played =
                play(
                        "\5\2\0\2",
                        "\5\2",
                        "\1\1u\1p",
                        "\1\0",
                        "\5\1\0\3\013far.invalid\0P",
                        "\5\0\0\1\0\0\0\0\0\0",
                        "GET /a HTTP/1.1\r\nHost: far.invalid\r\n\r\n",
                        "HTTP/1.0 200 OK\r\n\r\nhi");
        assertThat(get(proxy("socks5h://u:p@"), "http://far.invalid/a", LONG)).isEqualTo("hi");
        played.get();
    }

    @Test
    void aChannelBecomesActiveWhenTheTunnelIsOpen() throws Exception {
        Future<?> played = play(CONNECT, "HTTP/1.1 200 OK\r\n\r\n", "hello", "");
        dial(proxy("http://"), LONG).get();
        played.get();
    }

    @ParameterizedTest
    @CsvSource({
        "HTTP/1.1 407 Log in~Content-Length: 2~~no, 407 Log in",
        "HTTP/1.0 403 Forbidden~~until the end, 403 Forbidden",
        "'', disconnected"
    })
    void aRefusalIsReported(String reply, String reason) {
        var _ = play(CONNECT, reply.replace("~", "\r\n"));
        assertThatThrownBy(() -> get(proxy("http://"), "https://far.invalid", LONG))
                .hasMessageContainingAll("proxyconnect tcp: ", "far.invalid:443", reason);
        var _ = play(CONNECT, reply.replace("~", "\r\n"));
        assertThatThrownBy(dial(proxy("http://"), LONG)::get)
                .hasMessageContainingAll("proxyconnect tcp: ", reason);
    }

    @Test
    void aSilentProxyIsGivenUp() {
        Duration time = Duration.ofMillis(200);
        assertThatThrownBy(() -> get(proxy("http://"), "https://far.invalid", time))
                .hasMessageEndingWith("context deadline exceeded");
        assertThatThrownBy(dial(proxy("http://"), time)::get).hasMessageEndingWith("timeout");
    }

    @ParameterizedTest
    @CsvSource({"http, connect: connection refused", "https, 'http or socks5, not https'"})
    void anUnusableProxyIsReported(String scheme, String reason) throws IOException {
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress("127.0.0.1", 0));
            URI proxy = URI.create(scheme + "://127.0.0.1:" + refusing.getLocalPort());
            assertThatThrownBy(() -> get(proxy, "http://far.invalid", LONG))
                    .hasMessageContainingAll("proxyconnect tcp: ", reason);
            assertThatThrownBy(dial(proxy, LONG)::get)
                    .hasMessageContainingAll("proxyconnect tcp: ", reason);
        }
    }
}
