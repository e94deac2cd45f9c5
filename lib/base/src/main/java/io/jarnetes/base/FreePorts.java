package io.jarnetes.base;

import io.jarnetes.os.SystemError;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds free ports on loopback. They lie below the range from which systems take ports for outgoing
 * connections and for servers that ask for port 0 (from 32768 on Linux, 49152 elsewhere), so that a
 * server that restarts finds its port still free. They also avoid the node ports of Kubernetes,
 * which begin at 30000.
 *
 * <p>A port is unbound until its server has started, and again while that server restarts. Other
 * processes of ours leave it alone then, because the search begins at a port that moves with the
 * clock, and comes round only every three minutes. Processes that search at the same moment skip
 * each other's claims: a claim is a UDP socket with the port's number, and is never read.
 */
public final class FreePorts {
    private static final int FIRST = 10_240;
    private static final int END = 30_000;
    private static final int MAX_TRIES = 1_000;
    private static final int MILLIS_PER_PORT = 10;

    /** How long a chosen port stays reserved. Later searches begin far beyond it. */
    private static final int CLAIM_SECONDS = 10;

    private FreePorts() {}

    /**
     * Returns {@code count} different ports.
     *
     * @throws IOException if there are none
     */
    public static List<Integer> take(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(hold());
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }

    /**
     * Binds one free port, which stays reserved until the socket is closed.
     *
     * @throws IOException if there is none
     */
    public static ServerSocket hold() throws IOException {
        return hold(System.currentTimeMillis());
    }

    static ServerSocket hold(long nowMillis) throws IOException {
        long now = nowMillis / MILLIS_PER_PORT;
        IOException last = null;
        for (long tick = now; tick < now + MAX_TRIES; tick++) {
            int port = FIRST + Math.floorMod(tick, END - FIRST);
            if (isUsual(port)) {
                continue;
            }
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            ServerSocket socket = new ServerSocket();
            try {
                // The claim comes first: even a brief bind could disturb the port's owner.
                claim(address);
                socket.bind(address, 1);
                return socket;
            } catch (IOException e) {
                socket.close();
                last = e;
            }
        }
        throw new IOException("no free port between " + FIRST + " and " + END, last);
    }

    /** Whether Kubernetes' programs or the members of a later start want this port by default. */
    private static boolean isUsual(int port) {
        return (port >= 10_248 && port <= 10_259) || port % 10_000 == 2379;
    }

    private static void claim(InetSocketAddress address) throws SocketException {
        try {
            DatagramSocket claim = new DatagramSocket(address);
            CompletableFuture.delayedExecutor(CLAIM_SECONDS, TimeUnit.SECONDS, Runnable::run)
                    .execute(claim::close);
        } catch (SocketException e) {
            // A sandbox that forbids UDP goes without claims.
            if (e instanceof BindException && SystemError.of(e) != SystemError.DENIED) {
                throw e;
            }
        }
    }
}
