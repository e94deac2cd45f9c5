package io.jarnetes.cluster.directory;

import io.jarnetes.base.Failure;
import io.jarnetes.base.FreePorts;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import io.jarnetes.os.SystemError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * The ports of one control plane.
 *
 * @param apiserver the port of the API server
 * @param members ordered by number, including removed ones
 * @param membersChanged whether they are no longer those with which the cluster began
 * @param controllerManager the port for health and metrics
 * @param scheduler the port for health and metrics
 */
public record Ports(
        int apiserver,
        List<MemberSlot> members,
        boolean membersChanged,
        int controllerManager,
        int scheduler) {

    /** Before the first start. */
    public static final Ports NONE = new Ports(0, List.of(), false, 0, 0);

    /** An {@code up} whose data directory was just deleted keeps its ports for a moment. */
    private static final Duration RELEASE_LIMIT = Duration.ofMillis(500);

    private static final Duration RETRY_PAUSE = Duration.ofMillis(25);

    public Ports {
        members = List.copyOf(members);
    }

    public Ports withMembers(List<MemberSlot> others) {
        return new Ports(apiserver, others, true, controllerManager, scheduler);
    }

    /** Whether a component has this port, running or not. */
    public boolean has(int port) {
        return List.of(apiserver, controllerManager, scheduler).contains(port)
                || members.stream()
                        .filter(MemberSlot::isMember)
                        .anyMatch(slot -> slot.clientPort() == port || slot.peerPort() == port);
    }

    /**
     * The client ports for a member that was added, best first. The usual ones are those that a
     * lab's tools shell forwards.
     *
     * @param before the previous client port of this name; 0 for none
     */
    public static List<Integer> clientPortsFor(ClusterSpec options, int number, int before) {
        List<Integer> known = new ArrayList<>(options.etcdClientPorts());
        if (!known.isEmpty()) {
            ClusterSpec.clientPorts(ClusterSpec.MOST_MEMBERS).stream()
                    .skip(known.size())
                    .forEach(known::add);
        }
        return Stream.of(Stream.of(before), known.stream().skip(number - 1L), known.stream())
                .flatMap(ports -> ports)
                .filter(port -> port != 0)
                .toList();
    }

    /** The first of the wanted ports that is free and not reserved, or else any such port. */
    public static int firstFree(String address, List<Integer> wanted, IntPredicate reserved) {
        for (int port : wanted) {
            if (!reserved.test(port) && isFree(address, port)) {
                return port;
            }
        }
        try {
            int port;
            do {
                port = FreePorts.take(1).getFirst();
            } while (reserved.test(port));
            return port;
        } catch (IOException e) {
            throw new UserException("no port is free for a member of etcd", e);
        }
    }

    public static boolean isFree(String address, int port) {
        try (Chooser chooser = new Chooser(true)) {
            return chooser.take("etcd", BindAddress.of(address).address(), port, "") == port;
        } catch (UserException | IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * Chooses the requested ports, and free ones for 0 or where none is requested.
     *
     * @param kept those of the last start, whose members keep their peer ports
     * @throws UserException naming the first port that can't be taken
     */
    public static Ports choose(ClusterSpec options, Ports kept) {
        Optional<String> fault = BindAddress.of(options.bindAddress()).fault();
        if (fault.isPresent()) {
            throw new UserException(fault.get());
        }
        ProgressTimeout timeout = new ProgressTimeout(RELEASE_LIMIT);
        return choose(options, kept, () -> timeout.pause(RETRY_PAUSE));
    }

    static Ports choose(ClusterSpec options, Ports kept, BooleanSupplier tryAgain) {
        while (true) {
            try {
                return choose(options, kept, true);
            } catch (UserException e) {
                if (Failure.of(e).kind() != Failure.Kind.PORT_IN_USE || !tryAgain.getAsBoolean()) {
                    throw e;
                }
            }
        }
    }

    /** Chooses ports without checking whether the requested ones are free. */
    public static Ports plan(ClusterSpec options, Ports kept) {
        return choose(options, kept, false);
    }

    private static Ports choose(ClusterSpec options, Ports kept, boolean check) {
        try (Chooser chooser = new Chooser(check)) {
            InetAddress loopback = InetAddress.getLoopbackAddress();
            // Components that don't run mustn't need their usual ports.
            boolean apiOnly = options.components().apiOnly();
            return new Ports(
                    chooser.take(
                            "kube-apiserver",
                            BindAddress.of(options.apiserverBindAddress()).address(),
                            options.apiserverPort(),
                            "--apiserver-port"),
                    kept.members.isEmpty()
                            ? chooser.firstMembers(options)
                            : chooser.keptMembers(options, kept),
                    kept.membersChanged,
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

        private static final String CLIENTS_FLAG = "--etcd-client-ports";
        private static final String PEERS_FLAG = "--etcd-peer-ports";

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
                String port = "port %d for %s ".formatted(asked, what);
                if (SystemError.of(e) == SystemError.DENIED) {
                    throw new UserException(
                            port + "can't be used: permission denied; choose 1024 or higher", e);
                }
                throw new UserException(new Failure(Failure.Kind.PORT_IN_USE, port + inUse(flag)));
            }
        }

        private static String inUse(String flag) {
            return "is in use: stop what listens there"
                    + switch (flag) {
                        case KEPT -> ", because the cluster in the data directory needs this port";
                        case "" -> ", or choose others with --ephemeral-ports";
                        default -> ", or choose others with " + flag + " or with --ephemeral-ports";
                    };
        }

        List<MemberSlot> firstMembers(ClusterSpec options) {
            List<Integer> peers = enough(options.etcdPeerPorts(), options, PEERS_FLAG);
            List<MemberSlot> slots = new ArrayList<>();
            for (int number = 1; number <= options.members(); number++) {
                int client = takeClient(options, askedClient(options, number));
                int peer = takePeer(peers.isEmpty() ? 0 : peers.get(number - 1), PEERS_FLAG);
                slots.add(new MemberSlot(number, client, peer, MemberSlot.Role.VOTER));
            }
            return slots;
        }

        List<MemberSlot> keptMembers(ClusterSpec options, Ports kept) {
            kept.members.stream()
                    .filter(MemberSlot::isMember)
                    .forEach(slot -> takePeer(slot.peerPort(), KEPT));
            List<MemberSlot> slots = new ArrayList<>();
            for (MemberSlot slot : kept.members) {
                int client = askedClient(options, slot.number());
                boolean added =
                        !options.etcdClientPorts().isEmpty()
                                && slot.number() > options.etcdClientPorts().size();
                // `member add` may have taken the requested client port as a peer port, which is
                // fixed.
                if (added || (taken.contains(client) && kept.membersChanged)) {
                    client =
                            check && slot.isMember()
                                    ? firstFree(
                                            options.bindAddress(),
                                            clientPortsFor(
                                                    options, slot.number(), slot.clientPort()),
                                            taken::contains)
                                    : slot.clientPort();
                }
                slots.add(
                        new MemberSlot(
                                slot.number(),
                                slot.isMember() ? takeClient(options, client) : client,
                                slot.peerPort(),
                                slot.role()));
            }
            return slots;
        }

        private static int askedClient(ClusterSpec options, int number) {
            List<Integer> asked = enough(options.etcdClientPorts(), options, CLIENTS_FLAG);
            return number <= asked.size() ? asked.get(number - 1) : 0;
        }

        private int takeClient(ClusterSpec options, int port) {
            return take(
                    "etcd clients",
                    BindAddress.of(options.bindAddress()).address(),
                    port,
                    CLIENTS_FLAG);
        }

        private int takePeer(int port, String flag) {
            return take("etcd peers", InetAddress.getLoopbackAddress(), port, flag);
        }

        private static List<Integer> enough(List<Integer> asked, ClusterSpec options, String flag) {
            if (!asked.isEmpty() && asked.size() < options.members()) {
                throw new UserException(
                        "%s has %d ports, but needs %d, one for each member of etcd"
                                .formatted(flag, asked.size(), options.members()));
            }
            return asked;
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
