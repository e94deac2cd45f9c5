package io.jarnetes.apiserver.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.apiserver.server.TestIdentity;
import io.jarnetes.base.tls.SocketTls;
import io.jarnetes.base.tls.Tls;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class TunnelTest {

    /** The other server sends back what it receives. */
    private static void echo(ServerExchange exchange) {
        try (PipedInputStream in = new PipedInputStream()) {
            exchange.tunnel(
                    List.of(Map.entry("Connection", "Upgrade"), Map.entry("Upgrade", "echo")),
                    in,
                    new PipedOutputStream(in));
        } catch (InterruptedIOException e) {
            // The test has ended.
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void forwardsBytesInBothDirections() throws Exception {
        InetAddress here = InetAddress.getLoopbackAddress();
        Tls.Identity identity = TestIdentity.of("localhost", "127.0.0.1");
        SslContext tls = Tls.server(identity, List.of(), ClientAuth.OPTIONAL, "http/1.1");
        Loops loops = Loops.create(1);
        ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
        HttpServer server =
                new HttpServer(HttpServer.Options.DEFAULT, host -> tls, loops, executor);
        server.listen(new InetSocketAddress(here, 0));
        server.serve((Application) TunnelTest::echo);
        int port = server.address().getPort();
        try (Socket plain = new Socket(here, port);
                Socket socket =
                        new SocketTls(null, identity.chain())
                                .connect(plain, "localhost", port, "http/1.1")) {
            socket.getOutputStream()
                    .write(
                            "GET / HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: echo\r\n\r\n"
                                    .getBytes(StandardCharsets.US_ASCII));
            InputStream in = socket.getInputStream();
            StringBuilder head = new StringBuilder();
            while (!head.toString().endsWith("\r\n\r\n")) {
                head.append((char) in.read());
            }
            assertThat(head.toString())
                    .startsWith("HTTP/1.1 101 Switching Protocols\r\n")
                    .containsIgnoringCase("upgrade: echo");
            byte[] sent = new byte[100_000];
            new SecureRandom().nextBytes(sent);
            Thread.ofVirtual()
                    .start(() -> {
                        try {
                            socket.getOutputStream().write(sent);
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    });
            assertThat(in.readNBytes(sent.length)).isEqualTo(sent);
        } finally {
            server.close();
            executor.shutdownNow();
            loops.group().shutdownGracefully(0, 1, TimeUnit.SECONDS);
        }
    }
}
