package io.jarnetes.cluster.spec;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * All options of a start, as the flags of {@code up} describe them. A port of 0 and an empty list
 * of ports stand for free ones.
 *
 * @param members how many members of etcd the cluster begins with
 * @param temporary whether the data can be lost: etcd doesn't sync to disk, and resets work
 * @param sans more DNS names and IP addresses for the certificates of the API server and etcd
 * @param workers real workers, which exclude simulated nodes
 * @param staticPods whether to enable static Pods; false doesn't disable them
 */
public record ClusterSpec(
        Path dataDir,
        Host host,
        int members,
        int nodes,
        String bindAddress,
        int apiserverPort,
        List<Integer> etcdClientPorts,
        List<Integer> etcdPeerPorts,
        int controllerManagerPort,
        int schedulerPort,
        boolean insecureEtcd,
        String storageMediaType,
        int verbosity,
        boolean temporary,
        List<String> sans,
        WorkerOptions workers,
        ComponentOptions components,
        List<String> missingImages,
        boolean staticPods,
        ConsoleOptions console) {

    public static final String LOOPBACK = "127.0.0.1";
    public static final String DATA_DIR = "jarnetes-data";
    public static final int MEMBERS = 3;

    /** More members would make every write slower, and nothing safer. */
    public static final int MOST_MEMBERS = 7;

    /** The ten-thousands digit of each member's ports: 2379, 22379, 32379 and so on. */
    private static final List<Integer> TEN_THOUSANDS = List.of(0, 2, 3, 4, 5, 6, 1);

    /**
     * A specification that can be changed, with the defaults of {@code up}. This is also the saved
     * form, so an option that an earlier release didn't save gets its default.
     */
    public static final class Draft {
        public Host host = Host.PROGRAM;
        public int members = MEMBERS;
        public int nodes = 2;
        public String bindAddress = LOOPBACK;
        public int apiserverPort = 6443;
        public List<Integer> etcdClientPorts = clientPorts(MEMBERS);
        public List<Integer> etcdPeerPorts = peerPorts(MEMBERS);
        public int controllerManagerPort = 10257;
        public int schedulerPort = 10259;
        public boolean insecureEtcd;
        public String storageMediaType = "application/json";
        public int verbosity;
        public boolean temporary;
        public List<String> sans = List.of();
        public WorkerOptions workers = WorkerOptions.NONE;
        public ComponentOptions components = ComponentOptions.USUAL;
        public List<String> missingImages = List.of();
        public boolean staticPods;
        public ConsoleOptions console = ConsoleOptions.USUAL;

        public ClusterSpec in(Path dataDir) {
            return new ClusterSpec(
                    dataDir.toAbsolutePath().normalize(),
                    host,
                    members,
                    nodes,
                    bindAddress,
                    apiserverPort,
                    List.copyOf(etcdClientPorts),
                    List.copyOf(etcdPeerPorts),
                    controllerManagerPort,
                    schedulerPort,
                    insecureEtcd,
                    storageMediaType,
                    verbosity,
                    temporary,
                    List.copyOf(sans),
                    workers,
                    components,
                    List.copyOf(missingImages),
                    staticPods,
                    console);
        }
    }

    public Draft draft() {
        Draft draft = new Draft();
        draft.host = host;
        draft.members = members;
        draft.nodes = nodes;
        draft.bindAddress = bindAddress;
        draft.apiserverPort = apiserverPort;
        draft.etcdClientPorts = etcdClientPorts;
        draft.etcdPeerPorts = etcdPeerPorts;
        draft.controllerManagerPort = controllerManagerPort;
        draft.schedulerPort = schedulerPort;
        draft.insecureEtcd = insecureEtcd;
        draft.storageMediaType = storageMediaType;
        draft.verbosity = verbosity;
        draft.temporary = temporary;
        draft.sans = sans;
        draft.workers = workers;
        draft.components = components;
        draft.missingImages = missingImages;
        draft.staticPods = staticPods;
        draft.console = console;
        return draft;
    }

    /** The options of {@code up} without flags. */
    public static ClusterSpec usual(Path dataDir) {
        return new Draft().in(dataDir);
    }

    public static ClusterSpec ephemeral(Path dataDir) {
        return usual(dataDir).withFreePorts();
    }

    public ClusterSpec with(Consumer<Draft> change) {
        Draft draft = draft();
        change.accept(draft);
        return draft.in(dataDir);
    }

    public ClusterSpec withFreePorts() {
        return with(draft -> {
            draft.apiserverPort = 0;
            draft.etcdClientPorts = List.of();
            draft.etcdPeerPorts = List.of();
            draft.controllerManagerPort = 0;
            draft.schedulerPort = 0;
        });
    }

    public ClusterSpec withNodes(int number) {
        return with(draft -> draft.nodes = number);
    }

    /** If there are too few ports for that many members, the default ones are used. */
    public ClusterSpec withMembers(int number) {
        return with(draft -> {
            draft.members = number;
            draft.etcdClientPorts = fit(etcdClientPorts, clientPorts(number));
            draft.etcdPeerPorts = fit(etcdPeerPorts, peerPorts(number));
        });
    }

    /** Real workers replace the simulated nodes. */
    public ClusterSpec withWorkers(WorkerOptions real) {
        return withNodes(real.enabled() ? 0 : nodes).with(draft -> draft.workers = real);
    }

    /** The API alone has no simulated nodes. */
    public ClusterSpec withComponents(ComponentOptions chosen) {
        return withNodes(chosen.apiOnly() ? 0 : nodes).with(draft -> draft.components = chosen);
    }

    /** The same components with other flags. */
    public ClusterSpec withArgs(Map<String, List<String>> args) {
        return with(draft ->
                draft.components =
                        new ComponentOptions(components.apiOnly(), args, components.checkPods()));
    }

    /** Where the API server listens. Real workers must reach it, but not etcd. */
    public String apiserverBindAddress() {
        return workers.enabled() && bindAddress.equals(LOOPBACK) ? workers.address() : bindAddress;
    }

    /**
     * The flags that a restart can change, also those with their defaults. {@code --san} isn't one
     * of them, because certificates keep their names.
     */
    public List<String> flags() {
        List<String> flags = new ArrayList<>();
        flags.add(components.apiOnly() ? "--api-only" : "--nodes=" + nodes);
        flags.add("--check-pods=" + components.checkPods());
        flags.add("--bind-address=" + bindAddress);
        flags.add("--storage-media-type=" + storageMediaType);
        flags.add("--v=" + verbosity);
        ComponentOptions.PROGRAMS.forEach(program -> flags.addAll(components.flagsOfUp(program)));
        flags.addAll(workers.flags());
        missingImages.forEach(name -> flags.add("--missing-images=" + name));
        flags.add(apiserverPort == 0 ? "--ephemeral-ports" : "--apiserver-port=" + apiserverPort);
        // The default ports change with the number of members.
        if (!etcdClientPorts.equals(clientPorts(etcdClientPorts.size()))) {
            flags.add("--etcd-client-ports=" + commas(etcdClientPorts));
        }
        flags.addAll(console.flags());
        return flags;
    }

    /** The default ports for etcd's clients, one for each member. */
    public static List<Integer> clientPorts(int members) {
        return ports(2379, members);
    }

    /** The default ports for etcd's peers, one for each member. */
    public static List<Integer> peerPorts(int members) {
        return ports(2380, members);
    }

    public static String commas(List<Integer> ports) {
        return String.join(",", ports.stream().map(String::valueOf).toList());
    }

    private static List<Integer> ports(int first, int members) {
        return TEN_THOUSANDS.stream().limit(members).map(digit -> digit * 10_000 + first).toList();
    }

    private static List<Integer> fit(List<Integer> ports, List<Integer> usual) {
        if (ports.isEmpty()) {
            return ports;
        }
        return ports.size() < usual.size() ? usual : ports.subList(0, usual.size());
    }
}
