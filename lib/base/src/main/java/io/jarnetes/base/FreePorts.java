package io.jarnetes.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Finds free ports on loopback. They lie below the range from which systems take ports for outgoing
 * connections and for servers that ask for port 0 (from 32768 on Linux, 49152 elsewhere), so that a
 * server that restarts finds its port still free. They also avoid the node ports of Kubernetes,
 * which begin at 30000. Two calls may return the same port if nobody has bound it in between: a
 * caller who needs several asks for all of them at once.
 */
public final class FreePorts {
    private static final int FIRST = 10_240;
    private static final int END = 30_000;
    private static final int MAX_TRIES = 1_000;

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
        IOException last = null;
        for (int i = 0; i < MAX_TRIES; i++) {
            ServerSocket socket = new ServerSocket();
            int port = ThreadLocalRandom.current().nextInt(FIRST, END);
            try {
                socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 1);
                return socket;
            } catch (IOException e) {
                socket.close();
                last = e;
            }
        }
        throw new IOException("no free port between " + FIRST + " and " + END, last);
    }
}
