package io.jarnetes.testing;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Accepts the connections of all relays on one thread, because every test class has a relay. */
final class Acceptor {

    static final Acceptor JVM = new Acceptor();

    private static final long RETRY_NANOS = 100_000_000;

    private record Listener(ServerSocketChannel channel, Consumer<Socket> handler) {}

    private @Nullable Selector selector;

    private Acceptor() {}

    /**
     * Listens on 127.0.0.1 until the JVM ends, and returns the port.
     *
     * @param handler must not block
     */
    synchronized int listen(Consumer<Socket> handler) throws IOException {
        if (selector == null) {
            Selector opened = Selector.open();
            Thread thread = new Thread(() -> run(opened), "jarnetes-acceptor");
            thread.setDaemon(true);
            thread.start();
            selector = opened;
        }
        ServerSocketChannel channel = ServerSocketChannel.open();
        channel.bind(new InetSocketAddress("127.0.0.1", 0)).configureBlocking(false);
        channel.register(selector, SelectionKey.OP_ACCEPT, new Listener(channel, handler));
        selector.wakeup();
        return channel.socket().getLocalPort();
    }

    private static void run(Selector selector) {
        while (!Thread.currentThread().isInterrupted()) {
            try {
                selector.selectedKeys().clear();
                selector.select();
                for (SelectionKey key : selector.selectedKeys()) {
                    Listener listener = (Listener) key.attachment();
                    SocketChannel client = listener.channel().accept();
                    if (client != null) {
                        listener.handler().accept(client.socket());
                    }
                }
            } catch (IOException e) {
                // At the limit of open files, the same connection would fail again at once.
                LockSupport.parkNanos(RETRY_NANOS);
            }
        }
    }
}
