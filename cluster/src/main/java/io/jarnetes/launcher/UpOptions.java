package io.jarnetes.launcher;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a {@link ControlPlane}.
 *
 * @param dataDir the directory for all data
 * @param members the number of etcd's members, usually 1, 3 or 5
 * @param nodes the number of simulated nodes, which are named from node-0 on
 * @param bindAddress the address on which the API server and etcd's client ports listen: one of
 *     this machine, or 0.0.0.0 for all of them
 * @param apiserverPort the port of the API server; 0 for a free one
 * @param etcdClientPorts one for each member; empty for free ones
 * @param etcdPeerPorts one for each member; empty for free ones
 * @param controllerManagerPort the port for health and metrics; 0 for a free one
 * @param schedulerPort the port for health and metrics; 0 for a free one
 * @param insecureEtcd plain HTTP for clients and peers of etcd
 * @param storageMediaType how objects are stored: application/json or
 *     application/vnd.kubernetes.protobuf
 * @param verbosity of the kube programs' logs
 * @param temporary whether the data can be lost: etcd doesn't sync to disk, and {@link
 *     ControlPlane#reset} works
 * @param sans more DNS names and IP addresses for the certificates of the API server and etcd
 * @param workers real workers, which exclude simulated nodes
 * @param components which components run, and their additional flags
 */
public record UpOptions(
        Path dataDir,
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
        ComponentOptions components) {

    public static final String LOOPBACK = "127.0.0.1";
    public static final String DATA_DIR = "jarnetes-data";
    public static final int MEMBERS = 3;
    private static final int NODES = 2;
    private static final int APISERVER_PORT = 6443;
    static final int CONTROLLER_MANAGER_PORT = 10257;
    static final int SCHEDULER_PORT = 10259;
    private static final String JSON = "application/json";

    /** More members would make every write slower, and nothing safer. */
    public static final int MOST_MEMBERS = 7;

    private static final int ETCD_CLIENT_PORT = 2379;
    private static final int ETCD_PEER_PORT = 2380;

    /** The ten-thousands digit of each member's ports: 2379, 22379, 32379 and so on. */
    private static final List<Integer> TEN_THOUSANDS = List.of(0, 2, 3, 4, 5, 6, 1);

    public UpOptions {
        etcdClientPorts = List.copyOf(etcdClientPorts);
        etcdPeerPorts = List.copyOf(etcdPeerPorts);
        sans = List.copyOf(sans);
    }

    /** Options for all components, with their usual flags. */
    public UpOptions(
            Path dataDir,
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
            WorkerOptions workers) {
        this(
                dataDir,
                members,
                nodes,
                bindAddress,
                apiserverPort,
                etcdClientPorts,
                etcdPeerPorts,
                controllerManagerPort,
                schedulerPort,
                insecureEtcd,
                storageMediaType,
                verbosity,
                temporary,
                sans,
                workers,
                ComponentOptions.USUAL);
    }

    /** Options without real workers. */
    public UpOptions(
            Path dataDir,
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
            List<String> sans) {
        this(
                dataDir,
                members,
                nodes,
                bindAddress,
                apiserverPort,
                etcdClientPorts,
                etcdPeerPorts,
                controllerManagerPort,
                schedulerPort,
                insecureEtcd,
                storageMediaType,
                verbosity,
                temporary,
                sans,
                WorkerOptions.NONE);
    }

    /** Options without more names for the certificates. */
    public UpOptions(
            Path dataDir,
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
            boolean temporary) {
        this(
                dataDir,
                members,
                nodes,
                bindAddress,
                apiserverPort,
                etcdClientPorts,
                etcdPeerPorts,
                controllerManagerPort,
                schedulerPort,
                insecureEtcd,
                storageMediaType,
                verbosity,
                temporary,
                List.of());
    }

    /** Options for a control plane whose data is kept. */
    public UpOptions(
            Path dataDir,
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
            int verbosity) {
        this(
                dataDir,
                members,
                nodes,
                bindAddress,
                apiserverPort,
                etcdClientPorts,
                etcdPeerPorts,
                controllerManagerPort,
                schedulerPort,
                insecureEtcd,
                storageMediaType,
                verbosity,
                false);
    }

    /** The default ports for etcd's clients, one for each member. */
    private static List<Integer> clientPorts(int members) {
        return ports(ETCD_CLIENT_PORT, members);
    }

    /** The default ports for etcd's peers, one for each member. */
    public static List<Integer> peerPorts(int members) {
        return ports(ETCD_PEER_PORT, members);
    }

    private static List<Integer> ports(int first, int members) {
        return TEN_THOUSANDS.stream().limit(members).map(digit -> digit * 10_000 + first).toList();
    }

    /** The options of {@code up} without flags. */
    public static UpOptions usual(Path dataDir) {
        return new UpOptions(
                dataDir,
                MEMBERS,
                NODES,
                LOOPBACK,
                APISERVER_PORT,
                clientPorts(MEMBERS),
                peerPorts(MEMBERS),
                CONTROLLER_MANAGER_PORT,
                SCHEDULER_PORT,
                false,
                JSON,
                0);
    }

    /** Three members, two nodes, and free ports for everything. */
    public static UpOptions ephemeral(Path dataDir) {
        return new UpOptions(
                dataDir, 3, 2, LOOPBACK, 0, List.of(), List.of(), 0, 0, false, JSON, 0);
    }

    /** The same options with another number of simulated nodes. */
    public UpOptions withNodes(int number) {
        return copy(null, number, insecureEtcd, temporary, workers, components);
    }

    /**
     * The same options with another number of etcd's members. If there are too few ports, the
     * default ones are used.
     */
    public UpOptions withMembers(int number) {
        return copy(number, nodes, insecureEtcd, temporary, workers, components);
    }

    /** The same options with real workers; if there are any, without simulated nodes. */
    public UpOptions withWorkers(WorkerOptions real) {
        return copy(null, real.enabled() ? 0 : nodes, insecureEtcd, temporary, real, components);
    }

    /** The same options with other components; for the API alone, without simulated nodes. */
    public UpOptions withComponents(ComponentOptions chosen) {
        return copy(null, chosen.apiOnly() ? 0 : nodes, insecureEtcd, temporary, workers, chosen);
    }

    /** The same options with nodes that check Pods, which is the default. */
    public UpOptions withCheckedPods() {
        return withCheckedPods(true);
    }

    /** With false, Pods become ready whatever they refer to or run. */
    public UpOptions withCheckedPods(boolean checks) {
        return withComponents(
                new ComponentOptions(components.apiOnly(), components.args(), checks));
    }

    /** Where the API server listens. Real workers must reach it, but not etcd. */
    public String apiserverBindAddress() {
        return workers.enabled() && bindAddress.equals(LOOPBACK) ? workers.address() : bindAddress;
    }

    private static List<Integer> fit(List<Integer> ports, List<Integer> usual) {
        if (ports.isEmpty()) {
            return ports;
        }
        return ports.size() < usual.size() ? usual : ports.subList(0, usual.size());
    }

    /** The same options, but with plain HTTP for etcd. */
    public UpOptions withInsecureEtcd() {
        return copy(null, nodes, true, temporary, workers, components);
    }

    /**
     * The same options for a control plane whose data can be lost. It is faster, and can be {@link
     * ControlPlane#reset}.
     */
    public UpOptions withTemporaryData() {
        return copy(null, nodes, insecureEtcd, true, workers, components);
    }

    /**
     * @param newMembers null to keep the members and their ports
     */
    private UpOptions copy(
            @Nullable Integer newMembers,
            int nodes,
            boolean insecureEtcd,
            boolean temporary,
            WorkerOptions workers,
            ComponentOptions components) {
        return new UpOptions(
                dataDir,
                newMembers == null ? members : newMembers,
                nodes,
                bindAddress,
                apiserverPort,
                newMembers == null
                        ? etcdClientPorts
                        : fit(etcdClientPorts, clientPorts(newMembers)),
                newMembers == null ? etcdPeerPorts : fit(etcdPeerPorts, peerPorts(newMembers)),
                controllerManagerPort,
                schedulerPort,
                insecureEtcd,
                storageMediaType,
                verbosity,
                temporary,
                sans,
                workers,
                components);
    }
}
