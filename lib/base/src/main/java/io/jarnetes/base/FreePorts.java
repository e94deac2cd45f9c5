package io.jarnetes.base;

import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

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
    private static final int MILLIS_PER_PORT = 10;
    private static final int TICKS_TO_KEEP_A_CLAIM = 100;

    /** Each claim, with the tick of the clock at which the search begins at its port. */
    private static final Map<DatagramSocket, Long> CLAIMS = new HashMap<>();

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

    static synchronized ServerSocket hold(long nowMillis) throws IOException {
        long now = nowMillis / MILLIS_PER_PORT;
        CLAIMS.forEach((claim, tick) -> {
            if (now - tick > TICKS_TO_KEEP_A_CLAIM) {
                claim.close();
            }
        });
        CLAIMS.keySet().removeIf(DatagramSocket::isClosed);
        IOException last = null;
        for (long tick = now; tick < now + END - FIRST; tick++) {
            int port = FIRST + Math.floorMod(tick, END - FIRST);
            var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
            ServerSocket socket = new ServerSocket();
            DatagramSocket claim = null;
            try {
                claim = claim(address);
                socket.bind(address, 1);
                if (claim != null) {
                    CLAIMS.put(claim, tick);
                }
                return socket;
            } catch (IOException e) {
                socket.close();
                if (claim != null) {
                    claim.close();
                }
                last = e;
            }
        }
        throw new IOException("no free port between " + FIRST + " and " + END, last);
    }

    /** Returns null in a sandbox without UDP. */
    private static @Nullable DatagramSocket claim(InetSocketAddress address) throws BindException {
        try {
            return new DatagramSocket(address);
        } catch (BindException claimed) {
            throw claimed;
        } catch (SocketException e) {
            return null;
        }
    }
}
