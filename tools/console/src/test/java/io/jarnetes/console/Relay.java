package io.jarnetes.console;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;

/** Forwards a port until it is silenced; its connections then stay open, like a paused member's. */
final class Relay implements AutoCloseable {
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
    private volatile boolean silent;

    Relay() throws IOException {}

    String url() {
        return TestEtcd.url(server.getLocalPort());
    }

    /** Until this is called, clients connect but get no answer. */
    void forwardTo(int port) {
        Thread.startVirtualThread(() -> {
            try {
                while (true) {
                    Socket client = server.accept();
                    Socket member = new Socket("127.0.0.1", port);
                    Thread.startVirtualThread(() -> copy(client, member));
                    Thread.startVirtualThread(() -> copy(member, client));
                }
            } catch (IOException e) {
                // The relay or the member has ended.
            }
        });
    }

    private void copy(Socket from, Socket to) {
        byte[] buffer = new byte[8192];
        try (from;
                to) {
            for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                to.getOutputStream().write(buffer, 0, silent ? 0 : count);
            }
        } catch (IOException e) {
            // One side has closed.
        }
    }

    void silence() {
        silent = true;
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
