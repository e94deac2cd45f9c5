package io.jarnetes.net.dial;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.jarnetes.base.NettyTransport;
import io.jarnetes.net.TestServers;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(180)
class DialersTest {
    @AutoClose private final TestServers servers = new TestServers();
    private static final Duration LONG = Duration.ofMinutes(2);

    /** Holds a port at which nobody listens. */
    @AutoClose private final Socket refusing = new Socket();

    private final EventLoopGroup loops =
            new MultiThreadIoEventLoopGroup(1, NettyTransport.ioHandlers());
    private final ChannelDialer dialer = new ChannelDialer(loops.next(), LONG);
    private int port;

    @BeforeEach
    void bind() throws IOException {
        refusing.bind(new InetSocketAddress("127.0.0.1", 0));
        port = servers.serve((request, response) -> {});
    }

    @AfterEach
    void stop() {
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    @Test
    void bothDialersReportARefusalInGosWords() {
        int closed = refusing.getLocalPort();
        String words = "dial tcp 127.0.0.1:" + closed + ": connect: connection refused";
        assertThatThrownBy(() -> SocketDialer.tcp("127.0.0.1", closed, LONG)).hasMessage(words);
        assertThatThrownBy(() -> dialer.dial("127.0.0.1", closed, _ -> {}).get())
                .cause()
                .isInstanceOf(ConnectException.class)
                .hasMessage(words);
    }

    @Test
    void theNextAddressIsTried() throws IOException {
        List<InetSocketAddress> addresses =
                List.of(
                        new InetSocketAddress("127.0.0.1", refusing.getLocalPort()),
                        new InetSocketAddress("127.0.0.1", port));
        try (Socket socket = SocketDialer.tcp(addresses, LONG)) {
            assertThat(socket.getPort()).isEqualTo(port);
        }
    }

    @Test
    void aNameIsLookedUpAwayFromTheLoop() throws Exception {
        List<Runnable> lookups = new ArrayList<>();
        CompletableFuture<Channel> dialled =
                new ChannelDialer(loops.next(), LONG, lookups::add)
                        .dial("localhost", port, _ -> {});
        assertThat(dialled).isNotDone();
        lookups.getFirst().run();
        assertThat(dialled.get().isActive()).isTrue();
    }

    @Test
    void aFailedSetUpClosesTheConnection() throws Exception {
        CompletableFuture<Channel> seen = new CompletableFuture<>();
        CompletableFuture<Channel> dialled =
                dialer.dial(
                        "127.0.0.1",
                        port,
                        channel -> {
                            seen.complete(channel);
                            throw new IllegalStateException("no key");
                        });
        assertThatThrownBy(dialled::get).hasRootCauseMessage("no key");
        seen.get().closeFuture().await();
    }

    @ParameterizedTest
    @CsvSource({"30000, 3, 10000", "5000, 5, 2000", "1000, 2, 1000", "-5, 1, 1"})
    void addressesShareTheTime(long leftMillis, int addresses, int share) {
        assertThat(DialRules.shareMillis(leftMillis * 1_000_000, addresses)).isEqualTo(share);
    }

    @ParameterizedTest
    @ValueSource(strings = {"::1", "::", "1::", "1:0:0:2::3", "10:0:1:2:3:4:5:6"})
    void printsIpv6AsGoDoes(String host) {
        assertThat(DialRules.text(new InetSocketAddress(InetAddress.ofLiteral(host), 1)))
                .isEqualTo("[" + host + "]:1");
    }
}
