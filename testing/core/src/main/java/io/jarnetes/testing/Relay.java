package io.jarnetes.testing;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An address on loopback for clients that are created before their cluster has a port and a token.
 * It passes their connections on to that cluster, or to a {@link DeadEnd}. It listens until the JVM
 * ends, so that no other server can get the port that a client remembers.
 */
final class Relay {

    /** Stands for the administrator's token, so it is as secret. Other tokens pass unchanged. */
    static final String TOKEN = UUID.randomUUID().toString();

    private static final int BUFFER_BYTES = 16384;

    /** More than the largest request that the API server accepts. */
    static final int MAX_HELD_BYTES = 4 << 20;

    /** Fabric8 waits ten seconds for an answer, and tries eleven times. */
    private static final int PATIENCE_SECONDS = 6;

    /** Where a relay leads. */
    interface Route {
        /**
         * Waits until the cluster is known and ready.
         *
         * @throws JarnetesException with the reason for the client if there is none
         * @throws TimeoutException with the reason if the client should try again
         */
        JarnetesCluster cluster() throws InterruptedException, TimeoutException;
    }

    private final int port;
    private final Route route;

    /**
     * @param loader finds the resources of {@code load} if a request starts the cluster
     */
    Relay(Route route, ClassLoader loader) throws IOException {
        this.route = route;
        port =
                Acceptor.JVM.listen(client -> {
                    Thread thread = daemon(() -> serve(client));
                    thread.setContextClassLoader(loader);
                    thread.start();
                });
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    private static Thread daemon(Runnable work) {
        Thread thread = new Thread(work, "jarnetes-relay");
        thread.setDaemon(true);
        return thread;
    }

    private void serve(Socket client) {
        try (client) {
            InputStream requests = new BufferedInputStream(client.getInputStream());
            requests.mark(1);
            if (requests.read() < 0) {
                return;
            }
            requests.reset();
            JarnetesCluster cluster = clusterOrAnswer(client);
            if (cluster != null && isWaiting(client, requests)) {
                forward(client, requests, cluster);
            }
        } catch (IOException | JarnetesException | InterruptedException | TimeoutException e) {
            // One side is gone. The client's next connection learns why.
        }
    }

    /** Returns null if the client has been told why there is no cluster. */
    private @Nullable JarnetesCluster clusterOrAnswer(Socket client)
            throws IOException, InterruptedException {
        FutureTask<JarnetesCluster> cluster = new FutureTask<>(route::cluster);
        daemon(cluster).start();
        try {
            return cluster.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            DeadEnd.askToRetry(client, "the test's cluster is still starting");
        } catch (ExecutionException e) {
            if (e.getCause() instanceof TimeoutException unknown) {
                DeadEnd.askToRetry(client, String.valueOf(unknown.getMessage()));
                return null;
            }
            String why =
                    e.getCause() instanceof JarnetesException ours
                            ? ours.getMessage()
                            : e.getMessage();
            DeadEnd.refuse(
                    client,
                    "Jarnetes keeps default clients away from real clusters, and has none for this one: "
                            + why);
        }
        return null;
    }

    /**
     * A client that gave up during a slow start may repeat its request, which must not run twice.
     */
    static boolean isWaiting(Socket client, InputStream requests) throws IOException {
        requests.mark(MAX_HELD_BYTES);
        client.setSoTimeout(1);
        try {
            if (requests.readNBytes(MAX_HELD_BYTES).length < MAX_HELD_BYTES) {
                return false;
            }
        } catch (SocketTimeoutException e) {
            // The client has sent all that it has, and hasn't closed the connection.
        }
        client.setSoTimeout(0);
        requests.reset();
        requests.mark(0);
        return true;
    }

    private void forward(Socket client, InputStream requests, JarnetesCluster cluster)
            throws IOException, InterruptedException, TimeoutException {
        URL url = cluster.admin().getMasterUrl();
        TokenSwap swap = new TokenSwap(TOKEN, cluster.admin().getConfiguration().getOauthToken());
        try (Socket server = new Socket(Proxy.NO_PROXY)) {
            server.connect(new InetSocketAddress(url.getHost(), url.getPort()));
            server.setTcpNoDelay(true);
            client.setTcpNoDelay(true);
            daemon(() -> answer(server, client)).start();
            byte[] buffer = new byte[BUFFER_BYTES];
            int length = requests.read(buffer);
            // A class gets another cluster if its first one is kept after a failure.
            while (length >= 0 && cluster.equals(route.cluster())) {
                server.getOutputStream().write(swap.next(buffer, length));
                length = requests.read(buffer);
            }
        }
    }

    private static void answer(Socket server, Socket client) {
        try (client) {
            server.getInputStream().transferTo(client.getOutputStream());
        } catch (IOException e) {
            // One side is gone, and closing tells the other.
        }
    }
}
