package io.jarnetes.net;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.base.log.Log;
import io.jarnetes.net.server.WebServer;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;

/** The servers of one test, on loopback. */
public final class TestServers implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<WebServer> servers = new ArrayList<>();

    /** Starts a server, and returns its port. */
    public int serve(WebServer.Handler handler) throws IOException {
        return serve(null, handler);
    }

    public int serve(@Nullable SslContext tls, WebServer.Handler handler) throws IOException {
        servers.add(
                new WebServer(
                        new InetSocketAddress("127.0.0.1", 0),
                        () -> tls,
                        threads,
                        handler,
                        Log.none()));
        return servers.getLast().port();
    }

    /** Connects and sends the text, in which {@code ~} ends a line. */
    public static Socket send(int port, String text) throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout(120_000);
        socket.getOutputStream().write(text.replace("~", "\r\n").getBytes(UTF_8));
        return socket;
    }

    /** What arrives up to and including {@code end}. */
    public static String readUntil(Socket socket, String end) throws IOException {
        StringBuilder text = new StringBuilder();
        while (!text.toString().endsWith(end)) {
            int next = socket.getInputStream().read();
            assertThat(next).as("the byte after %s", text).isNotNegative();
            text.append((char) next);
        }
        return text.toString();
    }

    /** Sends the text, and returns what arrives until the server closes the connection. */
    public static String ask(int port, String text) throws IOException {
        try (Socket socket = send(port, text)) {
            return new String(socket.getInputStream().readAllBytes(), UTF_8);
        }
    }

    @Override
    public void close() {
        servers.forEach(WebServer::close);
        threads.shutdownNow();
    }
}
