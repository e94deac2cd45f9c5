package io.jarnetes.base;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for servers that stop and start again. They lie below those that the system gives to
 * connections, which could otherwise take one while its server is stopped. No two tests of a run
 * get the same port, because the server of one may be stopped when the other looks for a free one.
 */
public final class TestPorts {
    private static final int LEAST = 10_240;
    private static final int BELOW = 30_000;
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(BELOW - LEAST));

    private TestPorts() {}

    /** Returns {@code count} different ports. */
    public static List<Integer> take(int count) {
        List<Integer> ports = new ArrayList<>();
        while (ports.size() < count) {
            int port = LEAST + NEXT.getAndIncrement() % (BELOW - LEAST);
            if (free(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static boolean free(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
