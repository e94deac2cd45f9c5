package io.jarnetes.tests.support;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Ports for servers that stop and start again. Nobody else may take such a port while its server is
 * stopped. So they lie below those that the system gives to connections and above those of {@code
 * FreePorts}, and each JVM has a range of its own, from which it takes the ports in turn.
 */
public final class TestPorts {
    private static final int LEAST = 30_000;
    private static final int BELOW = 32_768;
    private static final int RANGE_SIZE = 395;

    /** The range's first port stays bound, which tells other JVMs that the range is taken. */
    private static final ServerSocket CLAIM = claimRange();

    private static final AtomicInteger NEXT = new AtomicInteger();

    private TestPorts() {}

    /** Returns {@code count} different ports. */
    public static List<Integer> take(int count) {
        List<Integer> ports = new ArrayList<>();
        for (int tries = 0; ports.size() < count; tries++) {
            if (tries == RANGE_SIZE) {
                throw new IllegalStateException("this JVM's range has no " + count + " free ports");
            }
            int port = CLAIM.getLocalPort() + NEXT.getAndIncrement() % RANGE_SIZE;
            if (free(port)) {
                ports.add(port);
            }
        }
        return ports;
    }

    private static ServerSocket claimRange() {
        for (int first = LEAST; first + RANGE_SIZE <= BELOW; first += RANGE_SIZE) {
            try {
                return new ServerSocket(first, 1, InetAddress.getLoopbackAddress());
            } catch (IOException _) {
                // Another JVM has this one.
            }
        }
        throw new IllegalStateException("too many JVMs run tests: all ranges of ports are taken");
    }

    private static boolean free(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException _) {
            return false;
        }
    }
}
