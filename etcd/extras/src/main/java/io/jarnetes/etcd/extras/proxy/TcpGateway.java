package io.jarnetes.etcd.extras.proxy;

import io.jarnetes.base.log.Log;
import io.jarnetes.net.dial.SocketDialer;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** Forwards each connection to a member that accepts it. */
final class TcpGateway implements AutoCloseable {
    private static final Duration DIAL_LIMIT = Duration.ofSeconds(10);

    /** A connection takes about 40 KiB, so all together get a third of the heap. */
    static final long MAX_CONNECTIONS = Runtime.getRuntime().maxMemory() / (128 << 10);

    private final AtomicInteger connections = new AtomicInteger();
    private final ServerSocket listener;
    private final Duration retryDelay;
    private final long maxConnections;
    private final Log log;
    private final List<Remote> remotes;
    private final Set<Socket> open = ConcurrentHashMap.newKeySet();
    private final List<Thread> threads = new ArrayList<>();
    private int turn;
    private volatile boolean closed;

    /** A member, and whether it accepted the last connection. */
    private static final class Remote {
        private final Backend backend;
        private volatile boolean active = true;

        Remote(Backend backend) {
            this.backend = backend;
        }

        Socket connect() throws IOException {
            return SocketDialer.tcp(backend.host(), backend.port(), DIAL_LIMIT);
        }
    }

    /**
     * @param retryDelay how long a member isn't used after it refused a connection
     */
    TcpGateway(
            ServerSocket listener,
            List<Backend> backends,
            Duration retryDelay,
            long maxConnections,
            Log log) {
        this.listener = listener;
        this.retryDelay = retryDelay;
        this.maxConnections = maxConnections;
        this.log = log;
        this.remotes = backends.stream().map(Remote::new).toList();
    }

    void start() {
        log.info(
                "ready to proxy client requests",
                "endpoints",
                remotes.stream().map(r -> r.backend.address()).toList());
        threads.add(Thread.ofVirtual().name("gateway-accept").start(this::accept));
        threads.add(Thread.ofVirtual().name("gateway-monitor").start(this::monitor));
    }

    private void accept() {
        while (!closed) {
            try {
                Socket client = listener.accept();
                if (connections.get() >= maxConnections) {
                    close(client);
                    throw new IOException(
                            "there are " + maxConnections + " connections; raise -Xmx for more");
                }
                connections.incrementAndGet();
                Thread.ofVirtual().start(() -> serve(client));
            } catch (IOException e) {
                if (!closed) {
                    // Most likely there are too many open files. Wait until some connections end.
                    log.warn("failed to accept a connection", "error", e.getMessage());
                    pause(Duration.ofMillis(100));
                }
            }
        }
    }

    private void serve(Socket client) {
        open.add(client);
        try (client;
                Socket member = connect()) {
            if (member == null) {
                return;
            }
            open.add(member);
            client.setKeepAlive(true);
            client.setTcpNoDelay(true);
            Thread back = Thread.ofVirtual().start(() -> copy(member, client));
            copy(client, member);
            back.join();
            open.remove(member);
        } catch (IOException e) {
            log.debug("a connection ended", "error", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            open.remove(client);
            connections.decrementAndGet();
        }
    }

    /**
     * Copies one direction of a connection. The other direction stays open, because a side that has
     * finished sending may still want to read.
     */
    private static void copy(Socket from, Socket to) {
        try {
            from.getInputStream().transferTo(to.getOutputStream());
            to.shutdownOutput();
        } catch (IOException e) {
            close(from);
            close(to);
        }
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // A failure doesn't matter, because the socket isn't used any more.
        }
    }

    /**
     * Connects to the member whose turn it is, or to the next one that answers; returns null if
     * none does.
     */
    private @Nullable Socket connect() {
        Remote remote = pick();
        while (remote != null) {
            try {
                return remote.connect();
            } catch (IOException e) {
                remote.active = false;
                log.warn(
                        "deactivated endpoint",
                        "address",
                        remote.backend.address(),
                        "interval",
                        retryDelay,
                        "error",
                        e.getMessage());
            }
            remote = pick();
        }
        return null;
    }

    /** Chooses a member by the rules for SRV records (RFC 2782). */
    private synchronized @Nullable Remote pick() {
        List<Remote> active = remotes.stream().filter(r -> r.active).toList();
        int best = active.stream().mapToInt(r -> r.backend.priority()).min().orElse(0);
        List<Remote> candidates =
                active.stream().filter(r -> r.backend.priority() == best).toList();
        if (candidates.isEmpty()) {
            return null;
        }
        int weights = candidates.stream().mapToInt(r -> r.backend.weight()).sum();
        if (weights > 0) {
            int chosen = ThreadLocalRandom.current().nextInt(weights);
            for (Remote remote : candidates) {
                chosen -= remote.backend.weight();
                if (chosen < 0) {
                    return remote;
                }
            }
        }
        return candidates.get(Math.floorMod(turn++, candidates.size()));
    }

    private void monitor() {
        while (!closed) {
            pause(retryDelay);
            for (Remote remote : remotes) {
                if (!closed && !remote.active) {
                    reactivate(remote);
                }
            }
        }
    }

    private void reactivate(Remote remote) {
        try {
            remote.connect().close();
            remote.active = true;
            log.info("activated", "address", remote.backend.address());
        } catch (IOException e) {
            log.warn(
                    "failed to activate endpoint (stay inactive for another interval)",
                    "address",
                    remote.backend.address(),
                    "interval",
                    retryDelay,
                    "error",
                    e.getMessage());
        }
    }

    private static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() throws IOException {
        closed = true;
        listener.close();
        threads.forEach(Thread::interrupt);
        open.forEach(TcpGateway::close);
    }
}
