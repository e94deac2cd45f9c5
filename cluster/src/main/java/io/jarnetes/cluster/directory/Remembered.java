package io.jarnetes.cluster.directory;

import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.UpOptions;
import io.jarnetes.launcher.WorkerOptions;
import io.jarnetes.launcher.text.UserException;
import io.jarnetes.os.Platform;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * {@code jarnetes.properties} of a data directory: what a restart must keep (the members, their
 * peer ports, the identity that holds the leader leases), and how the control plane was last
 * started, for commands that query or stop it.
 */
public final class Remembered {

    public static final String FILE = "jarnetes.properties";

    private static final String MEMBERS = "members";
    private static final String PEER_PORTS = "etcd-peer-ports";
    private static final String IDENTITY = "lease-identity";
    private static final String INSECURE = "insecure-etcd";
    private static final String NODES = "nodes";
    private static final String USUAL_NODES = "usual-nodes";
    private static final String ENCRYPTION = "encryption-provider-config";
    private static final String BIND_ADDRESS = "bind-address";
    private static final String SANS = "san";
    private static final String APISERVER_PORT = "apiserver-port";
    private static final String CLIENT_PORTS = "etcd-client-ports";
    private static final String CONTROLLER_MANAGER_PORT = "controller-manager-port";
    private static final String SCHEDULER_PORT = "scheduler-port";
    private static final String MEDIA_TYPE = "storage-media-type";
    private static final String VERBOSITY = "v";
    private static final String TEMPORARY = "temporary";
    private static final String CHECK_PODS = "check-pods";
    private static final String API_ONLY = "api-only";
    private static final String ARGS = "-args";
    private static final String FLAGS = "flags";
    private static final String RESTART = "restart";
    private static final String FORMER_ENCRYPTION = "former-encryption-provider-configs";
    private static final String PROCESS = "process";
    private static final String ADVERTISE_HOST = "advertise-host";
    private static final String ADVERTISE_ADDRESS = "advertise-address";
    private static final String EXTERNAL_WORKERS = "external-workers";
    private static final String WORKERS = "workers";
    private static final String WORKER_IMAGE = "worker-image";
    private static final String ISOLATE_WORKERS = "isolate-workers";
    private static final String ADDONS = "addons";

    private final Path dir;
    private final boolean exists;
    private final Properties values = new Properties();

    private Remembered(Path dir, boolean exists) {
        this.dir = dir;
        this.exists = exists;
    }

    /** Reads the file of a data directory; empty if no control plane was started there. */
    public static Remembered read(Path dir) {
        Path file = dir.resolve(FILE);
        Remembered remembered = new Remembered(dir, Files.exists(file));
        if (remembered.exists) {
            try (InputStream in = Files.newInputStream(file)) {
                remembered.values.load(in);
            } catch (IOException | IllegalArgumentException e) {
                throw UserException.because(file + " can't be read", e);
            }
        }
        return remembered;
    }

    /** Whether a control plane was started here before. */
    public boolean exists() {
        return exists;
    }

    /** How many members the cluster began with. */
    public int members() {
        return number(MEMBERS, UpOptions.MEMBERS);
    }

    public boolean insecureEtcd() {
        return Boolean.parseBoolean(values.getProperty(INSECURE));
    }

    /** etcd's present and removed members; empty before the first start. */
    public List<MemberSlot> slots() {
        List<MemberSlot> changed = MemberFile.slots(dir);
        if (!changed.isEmpty()) {
            return changed;
        }
        List<Integer> clients = clientPorts();
        List<Integer> peers = peerPorts();
        return IntStream.range(0, peers.size())
                .mapToObj(i ->
                        new MemberSlot(
                                i + 1,
                                i < clients.size() ? clients.get(i) : 0,
                                peers.get(i),
                                MemberSlot.Role.VOTER))
                .toList();
    }

    /** The client ports of the original members, without those that were added later. */
    private List<Integer> clientPorts() {
        List<MemberSlot> changed = MemberFile.slots(dir);
        List<Integer> ports = changed.isEmpty() ? ports(CLIENT_PORTS) : firstClientPorts(changed);
        return ports.isEmpty()
                ? UpOptions.usual(dir).withMembers(members()).etcdClientPorts()
                : ports;
    }

    private List<Integer> firstClientPorts(List<MemberSlot> slots) {
        return slots.stream().limit(members()).map(MemberSlot::clientPort).toList();
    }

    /** The peer ports that the cluster began with; empty before the first start. */
    public List<Integer> peerPorts() {
        return ports(PEER_PORTS);
    }

    /**
     * The identity that holds the leader leases. It survives restarts, so that a new start renews
     * its own leases.
     */
    public String identity() {
        return values.getProperty(IDENTITY, "");
    }

    /** The number of simulated nodes for a start without that flag. */
    public int usualNodes() {
        return number(USUAL_NODES, UpOptions.usual(dir).nodes());
    }

    void adopt(String identity, int nodes) {
        values.setProperty(USUAL_NODES, String.valueOf(nodes));
        if (!identity.isEmpty()) {
            values.setProperty(IDENTITY, identity);
        }
    }

    /** The API server's EncryptionConfiguration at the last start, which may be the user's own. */
    public Path encryptionConfig() {
        Optional<Manifests> manifests = Manifests.of(dir);
        Path given = dir.resolve(values.getProperty(ENCRYPTION, "pki/" + Swap.KEYS));
        return manifests.isEmpty()
                ? given
                : manifests.get().path("kube-apiserver", ENCRYPTION).orElse(given);
    }

    /** The user's own EncryptionConfigurations at earlier starts, newest first. */
    public List<Path> formerEncryptionConfigs() {
        return values.getProperty(FORMER_ENCRYPTION, "").lines().map(dir::resolve).toList();
    }

    private void setEncryptionConfig(ComponentOptions components) {
        Path usual = dir.resolve("pki").resolve(Swap.KEYS);
        if (exists) {
            values.setProperty(
                    FORMER_ENCRYPTION,
                    Stream.concat(Stream.of(encryptionConfig()), formerEncryptionConfigs().stream())
                            .filter(file -> !file.equals(usual))
                            .distinct()
                            .map(this::portable)
                            .collect(Collectors.joining("\n")));
        }
        values.remove(ENCRYPTION);
        for (String name : new ExtraArgs(components, "kube-apiserver").list(ENCRYPTION)) {
            values.setProperty(ENCRYPTION, portable(Path.of(name)));
        }
    }

    /** Other processes have another current folder, and may have the data directory elsewhere. */
    private String portable(Path given) {
        Path file = given.toAbsolutePath().normalize();
        return (file.startsWith(dir) ? dir.relativize(file) : file).toString();
    }

    /** The flags of the last start; empty if it hasn't recorded them. */
    public List<String> flags() {
        return values.getProperty(FLAGS, "").lines().toList();
    }

    public List<String> missingImages() {
        return flags().stream()
                .filter(flag -> flag.startsWith("--missing-images="))
                .map(flag -> flag.split("=", 2)[1])
                .toList();
    }

    /** The flags that repeat the last start from any folder; empty if no command may do that. */
    public List<String> restartFlags() {
        List<String> lines = values.getProperty(RESTART, "").lines().toList();
        // The first line names the process, because a start of an older release keeps this entry.
        return !lines.isEmpty() && lines.getFirst().equals(values.getProperty(PROCESS))
                ? lines.subList(1, lines.size())
                : List.of();
    }

    void setFlags(List<String> flags, List<String> restart) {
        values.setProperty(RESTART, ProcessId.current().text() + "\n" + String.join("\n", restart));
        values.setProperty(FLAGS, String.join("\n", flags));
    }

    /** The process that was started last. */
    public ProcessId process() {
        return ProcessId.parse(values.getProperty(PROCESS, ""));
    }

    /**
     * The options of the last start, with the ports that it took; defaults where nothing is known.
     */
    public UpOptions lastStart() {
        UpOptions usual = UpOptions.usual(dir).withMembers(members());
        return new UpOptions(
                dir,
                members(),
                number(NODES, usual.nodes()),
                values.getProperty(BIND_ADDRESS, usual.bindAddress()),
                number(APISERVER_PORT, usual.apiserverPort()),
                clientPorts(),
                peerPorts().isEmpty() ? usual.etcdPeerPorts() : peerPorts(),
                number(CONTROLLER_MANAGER_PORT, usual.controllerManagerPort()),
                number(SCHEDULER_PORT, usual.schedulerPort()),
                insecureEtcd(),
                values.getProperty(MEDIA_TYPE, usual.storageMediaType()),
                number(VERBOSITY, usual.verbosity()),
                Boolean.parseBoolean(values.getProperty(TEMPORARY)),
                words(SANS),
                workers(),
                components());
    }

    private ComponentOptions components() {
        Map<String, List<String>> args = new HashMap<>();
        for (String program : ComponentOptions.PROGRAMS) {
            args.put(program, values.getProperty(program + ARGS, "").lines().toList());
        }
        return new ComponentOptions(
                Boolean.parseBoolean(values.getProperty(API_ONLY)),
                args,
                Boolean.parseBoolean(values.getProperty(CHECK_PODS, "true")));
    }

    private void setComponents(ComponentOptions components) {
        values.setProperty(API_ONLY, String.valueOf(components.apiOnly()));
        values.setProperty(CHECK_PODS, String.valueOf(components.checkPods()));
        for (String program : ComponentOptions.PROGRAMS) {
            values.setProperty(program + ARGS, String.join("\n", components.args(program)));
        }
    }

    /** The real workers of the last start. */
    public WorkerOptions workers() {
        return new WorkerOptions(
                values.getProperty(ADVERTISE_HOST, ""),
                values.getProperty(ADVERTISE_ADDRESS, ""),
                words(EXTERNAL_WORKERS),
                number(WORKERS, 0),
                values.getProperty(WORKER_IMAGE, ""),
                Boolean.parseBoolean(values.getProperty(ISOLATE_WORKERS)),
                words(ADDONS));
    }

    private void setWorkers(WorkerOptions workers) {
        values.setProperty(ADVERTISE_HOST, workers.host());
        values.setProperty(ADVERTISE_ADDRESS, workers.address());
        values.setProperty(EXTERNAL_WORKERS, String.join(",", workers.external()));
        values.setProperty(WORKERS, String.valueOf(workers.containers()));
        values.setProperty(WORKER_IMAGE, workers.image());
        values.setProperty(ISOLATE_WORKERS, String.valueOf(workers.isolated()));
        values.setProperty(ADDONS, String.join(",", workers.addons()));
    }

    private List<String> words(String key) {
        return Stream.of(values.getProperty(key, "").split(","))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    private int number(String key, int otherwise) {
        String text = values.getProperty(key);
        try {
            return text == null ? otherwise : Integer.parseInt(text);
        } catch (NumberFormatException e) {
            throw damaged(key, text, e);
        }
    }

    private List<Integer> ports(String key) {
        List<Integer> ports = new ArrayList<>();
        String text = values.getProperty(key, "");
        for (String port : text.split(",")) {
            try {
                if (!port.isEmpty()) {
                    ports.add(Integer.valueOf(port));
                }
            } catch (NumberFormatException e) {
                throw damaged(key, text, e);
            }
        }
        return ports;
    }

    private UserException damaged(String key, String text, NumberFormatException e) {
        return new UserException(
                "%s has %s=%s, which isn't a number: correct it there"
                        .formatted(dir.resolve(FILE), key, text),
                e);
    }

    /** Records a start on these ports. */
    void write(UpOptions options, Ports ports, String host) throws IOException {
        if (MemberFile.exists(dir)) {
            MemberFile.write(dir, ports.members());
        }
        values.putIfAbsent(MEMBERS, String.valueOf(options.members()));
        values.setProperty(INSECURE, String.valueOf(options.insecureEtcd()));
        values.putIfAbsent(
                PEER_PORTS, commas(ports.members().stream().map(MemberSlot::peerPort).toList()));
        values.putIfAbsent(IDENTITY, newIdentity(host));
        values.setProperty(NODES, String.valueOf(options.nodes()));
        values.setProperty(BIND_ADDRESS, options.bindAddress());
        values.setProperty(SANS, String.join(",", options.sans()));
        values.setProperty(APISERVER_PORT, String.valueOf(ports.apiserver()));
        values.setProperty(CLIENT_PORTS, commas(firstClientPorts(ports.members())));
        values.setProperty(CONTROLLER_MANAGER_PORT, String.valueOf(ports.controllerManager()));
        values.setProperty(SCHEDULER_PORT, String.valueOf(ports.scheduler()));
        values.setProperty(MEDIA_TYPE, options.storageMediaType());
        values.setProperty(VERBOSITY, String.valueOf(options.verbosity()));
        values.setProperty(TEMPORARY, String.valueOf(options.temporary()));
        values.setProperty(PROCESS, ProcessId.current().text());
        setComponents(options.components());
        setEncryptionConfig(options.components());
        if (options.workers().enabled()) {
            setWorkers(options.workers());
        }
        Path part = dir.resolve(FILE + ".part");
        try (OutputStream out = Files.newOutputStream(part)) {
            values.store(out, "Settings that a restart keeps, and those of the last start.");
        }
        Platform.current().rename(part, dir.resolve(FILE));
    }

    public static String newIdentity(String host) {
        return host + "_" + UUID.randomUUID();
    }

    static String commas(List<Integer> ports) {
        return String.join(",", ports.stream().map(String::valueOf).toList());
    }
}
