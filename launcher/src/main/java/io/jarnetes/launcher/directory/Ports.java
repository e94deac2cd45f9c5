package io.jarnetes.launcher.directory;

import io.jarnetes.base.FreePorts;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.network.BindAddress;
import io.jarnetes.launcher.text.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The ports of one control plane.
 *
 * @param apiserver the port of the API server
 * @param etcdClients one for each member
 * @param etcdPeers one for each member
 * @param controllerManager the port for health and metrics
 * @param scheduler the port for health and metrics
 */
public record Ports(
        int apiserver,
        List<Integer> etcdClients,
        List<Integer> etcdPeers,
        int controllerManager,
        int scheduler) {

    public Ports {
        etcdClients = List.copyOf(etcdClients);
        etcdPeers = List.copyOf(etcdPeers);
    }

    /**
     * Chooses the requested ports, and free ones for 0 or where none is requested.
     *
     * @param kept the peer ports of an earlier start, which members keep for ever; empty for the
     *     first start
     * @throws UserException naming the first port that can't be taken
     */
    public static Ports choose(UpOptions options, List<Integer> kept) {
        BindAddress.of(options.bindAddress()).requireUsable();
        return choose(options, kept, true);
    }

    /** Chooses ports without checking whether the requested ones are free. */
    public static Ports plan(UpOptions options, List<Integer> kept) {
        return choose(options, kept, false);
    }

    private static Ports choose(UpOptions options, List<Integer> kept, boolean check) {
        try (Chooser chooser = new Chooser(check)) {
            List<Integer> peers = kept.isEmpty() ? options.etcdPeerPorts() : kept;
            String peersFlag = kept.isEmpty() ? "--etcd-peer-ports" : Chooser.KEPT;
            InetAddress bind = BindAddress.of(options.bindAddress()).address();
            InetAddress loopback = InetAddress.getLoopbackAddress();
            // Components that don't run mustn't need their usual ports.
            boolean apiOnly = options.components().apiOnly();
            return new Ports(
                    chooser.take(
                            "kube-apiserver",
                            BindAddress.of(options.apiserverBindAddress()).address(),
                            options.apiserverPort(),
                            "--apiserver-port"),
                    chooser.takeAll(
                            "etcd clients",
                            bind,
                            options.etcdClientPorts(),
                            options.members(),
                            "--etcd-client-ports"),
                    chooser.takeAll("etcd peers", loopback, peers, options.members(), peersFlag),
                    chooser.take(
                            "kube-controller-manager",
                            loopback,
                            apiOnly ? 0 : options.controllerManagerPort(),
                            ""),
                    chooser.take(
                            "kube-scheduler", loopback, apiOnly ? 0 : options.schedulerPort(), ""));
        }
    }

    /** Keeps the chosen ports bound until it is closed, so that none is chosen twice. */
    private static final class Chooser implements AutoCloseable {

        /** Stands for the flag's name if the port comes from the data directory. */
        static final String KEPT = "kept";

        private final boolean check;
        private final List<ServerSocket> held = new ArrayList<>();
        private final Set<Integer> taken = new HashSet<>();

        Chooser(boolean check) {
            this.check = check;
        }

        int take(String what, InetAddress address, int asked, String flag) {
            if (asked != 0 && !taken.add(asked)) {
                throw new UserException("port " + asked + " is given twice");
            }
            if (asked != 0 && !check) {
                return asked;
            }
            try {
                if (asked == 0) {
                    ServerSocket free = FreePorts.hold();
                    held.add(free);
                    return free.getLocalPort();
                }
                ServerSocket socket = new ServerSocket();
                held.add(socket);
                socket.setReuseAddress(true);
                socket.bind(new InetSocketAddress(address, asked));
                return asked;
            } catch (IOException e) {
                throw new UserException(
                        "port %d for %s %s".formatted(asked, what, reason(e, flag)), e);
            }
        }

        private static String reason(IOException e, String flag) {
            if (String.valueOf(e.getMessage()).contains("Permission denied")) {
                return "can't be used: permission denied; choose 1024 or higher";
            }
            return "is in use: stop what listens there"
                    + switch (flag) {
                        case KEPT -> ", because the cluster in the data directory needs this port";
                        case "" -> ", or choose others with --ephemeral-ports";
                        default -> ", or choose others with " + flag + " or with --ephemeral-ports";
                    };
        }

        List<Integer> takeAll(
                String what, InetAddress address, List<Integer> asked, int number, String flag) {
            if (!asked.isEmpty() && asked.size() < number) {
                throw new UserException(
                        "%s has %d ports, but needs %d, one for each member of etcd"
                                .formatted(flag, asked.size(), number));
            }
            List<Integer> ports = new ArrayList<>();
            for (int i = 0; i < number; i++) {
                ports.add(take(what, address, asked.isEmpty() ? 0 : asked.get(i), flag));
            }
            return ports;
        }

        @Override
        public void close() {
            for (ServerSocket socket : held) {
                try {
                    socket.close();
                } catch (IOException e) {
                    throw new IllegalStateException("a listening socket can't be closed", e);
                }
            }
        }
    }
}
