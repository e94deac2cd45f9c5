package io.jarnetes.tests.etcd.mixed.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proxy in front of each member's peer port, so that links between members can be cut. As in a
 * real partition, connections stay open, and what was sent meanwhile arrives late.
 *
 * <p>All connections come from loopback, so the sender is known only from the header that precedes
 * raft's messages. Other requests, such as probes, always pass.
 */
public final class PeerNetwork implements AutoCloseable {
    private static final InetAddress HOST = InetAddress.ofLiteral("127.0.0.1");
    private static final Pattern SENDER =
            Pattern.compile("\r\nX-PeerURLs: http://[\\d.]+:(\\d+)\r", Pattern.CASE_INSENSITIVE);

    /** Members are named by the ports of their proxies. */
    private record Link(int from, int to) {}

    private final List<ServerSocket> proxies = new CopyOnWriteArrayList<>();
    private final Set<Link> cut = new HashSet<>();

    PeerNetwork() {}

    /** Opens a proxy for a port, and returns the proxy's port. */
    int proxy(int target) {
        try {
            ServerSocket proxy = new ServerSocket(0, 0, HOST);
            proxies.add(proxy);
            Thread.startVirtualThread(() -> accept(proxy, target));
            return proxy.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Holds back all of raft's messages between two members, until {@link #heal}. */
    public synchronized void cut(Node one, Node other) {
        int a = URI.create(one.peerUrl()).getPort();
        int b = URI.create(other.peerUrl()).getPort();
        cut.addAll(List.of(new Link(a, b), new Link(b, a)));
    }

    public synchronized void heal() {
        cut.clear();
        notifyAll();
    }

    private synchronized void pass(Link link) throws InterruptedException {
        while (cut.contains(link)) {
            wait();
        }
    }

    private void accept(ServerSocket proxy, int target) {
        try {
            while (true) {
                Socket sender = proxy.accept();
                Thread.startVirtualThread(
                        () -> new Connection(proxy.getLocalPort()).forward(sender, target));
            }
        } catch (IOException _) {
            // The network was closed.
        }
    }

    private final class Connection {
        private volatile Link link;

        Connection(int to) {
            link = new Link(0, to);
        }

        void forward(Socket sender, int target) {
            try (sender;
                    Socket member = new Socket(HOST, target)) {
                Thread.startVirtualThread(() -> copy(member, sender));
                copy(sender, member);
            } catch (IOException _) {
                // The member is down.
            }
        }

        private void copy(Socket from, Socket to) {
            byte[] buffer = new byte[32 * 1024];
            try (from;
                    to) {
                to.setTcpNoDelay(true);
                for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
                    identify(buffer, count);
                    pass(link);
                    to.getOutputStream().write(buffer, 0, count);
                }
                pass(link);
            } catch (IOException | InterruptedException _) {
                // One side has closed the connection.
            }
        }

        private void identify(byte[] data, int count) {
            if (link.from() == 0) {
                Matcher sender = SENDER.matcher(new String(data, 0, count, ISO_8859_1));
                if (sender.find()) {
                    link = new Link(Integer.parseInt(sender.group(1)), link.to());
                }
            }
        }
    }

    /** Connections end with the members. */
    @Override
    public void close() {
        heal();
        for (Closeable proxy : proxies) {
            try {
                proxy.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
