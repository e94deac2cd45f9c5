package io.jarnetes.node;

import io.jarnetes.base.Activity;
import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.flags.Flag;
import io.jarnetes.base.flags.FlagUsage;
import io.jarnetes.base.flags.Flags;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.base.tls.Subjects;
import io.jarnetes.kubemodel.simulated.WorkerAdvice;
import io.jarnetes.net.Urls;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.text.GoIp;
import io.jarnetes.text.flags.FlagException;
import io.jarnetes.text.flags.FlagSyntax;
import io.jarnetes.text.pem.Pem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code jarnetes node --kubeconfig FILE ...}: runs a simulated node for each kubeconfig. The
 * client certificate in it names the node: its common name is {@code system:node:<name>}.
 */
public final class NodeProgram implements Program {

    private static final Pattern NODE = Pattern.compile("system:node:([a-z0-9.-]+)");

    private final Flags flags = new Flags(FlagSyntax.PFLAG);
    private final Flag<List<String>> kubeconfigs =
            flags.stringArray(
                    "kubeconfig",
                    List.of(),
                    "Kubeconfig of a node; repeat the flag for each node.");
    private final Flag<String> volumes =
            flags.string(
                    "volumes-kubeconfig",
                    "",
                    "Administrator's kubeconfig; if given, volumes are simulated, too, with a"
                            + " default StorageClass.");
    private final Flag<String> address =
            flags.string(
                    "address",
                    SimulatedNodesConfig.LOOPBACK,
                    "IP address of this machine at which API servers ask for logs.");
    private final Flag<Integer> port = flags.integer("port", 0, "Port for logs; 0 for a free one.");
    private final Flag<Boolean> tainted =
            flags.bool(
                    "tainted",
                    false,
                    "Register with the taint jarnetes.io/simulated=true:NoSchedule, for clusters that have real nodes too.");
    private final Flag<Boolean> checkPods =
            flags.bool(
                    "check-pods",
                    true,
                    "Check Pods as a kubelet does; if false, they become ready whatever they refer to or run.");
    private final Flag<List<String>> missingImages =
            flags.strings("missing-images", List.of(), "Images that can't be pulled, as for `up`.");
    private final Flag<Integer> verbosity = flags.integer("v", 0, "Log verbosity.");
    private final Flag<Boolean> help = flags.bool("help", false, "Print this text.");

    private volatile Supplier<List<Activity>> activities = List::of;
    private volatile boolean ready;
    private final WorkerAdvice workers;

    public NodeProgram() {
        this(WorkerAdvice.LAB);
    }

    public NodeProgram(WorkerAdvice workers) {
        this.workers = workers;
    }

    @Override
    public String name() {
        return "node";
    }

    @Override
    public List<Activity> activities() {
        return activities.get();
    }

    /** Whether all nodes have reported themselves Ready in this run. */
    public boolean isReady() {
        return ready;
    }

    @Override
    public int run(Invocation invocation) throws IOException {
        flags.shorthand('v', verbosity);
        flags.shorthand('h', help);
        try {
            flags.parse(invocation.args());
        } catch (FlagException e) {
            invocation.refuse("Error: ", e);
            return 1;
        }
        if (help.get()) {
            invocation
                    .out()
                    .print("Usage: jarnetes node --kubeconfig FILE ...\n\n" + FlagUsage.of(flags));
            return 0;
        }
        if (kubeconfigs.get().isEmpty()) {
            invocation.err().println("Error: no nodes: give --kubeconfig FILE for each node");
            return 1;
        }
        Log log = new KlogLog(invocation.err(), false, verbosity.get(), "node.go:1");
        List<SimulatedNodesConfig.SimulatedNode> nodes = new ArrayList<>();
        for (String file : kubeconfigs.get()) {
            KubeConfig kubeconfig = KubeConfig.load(Path.of(file), log);
            String name = nodeName(kubeconfig, file);
            nodes.add(
                    new SimulatedNodesConfig.SimulatedNode(
                            name, NodeAddresses.index(name, nodes.size()), kubeconfig));
        }
        SimulatedNodesConfig config =
                new SimulatedNodesConfig(
                        nodes,
                        SimulatedNodesConfig.KUBELET_VERSION,
                        volumes.get().isEmpty()
                                ? null
                                : KubeConfig.loadAdministrator(Path.of(volumes.get()), log),
                        logAddress(),
                        tainted.get(),
                        simulation());
        try (SimulatedNodes running = SimulatedNodes.start(config, invocation.time(), log)) {
            activities = running.supervisor()::activities;
            running.ready()
                    .thenRun(() -> {
                        ready = true;
                        log.info("Nodes are ready", "count", nodes.size());
                    });
            return running.awaitExit(invocation);
        }
    }

    private Simulation simulation() throws IOException {
        try {
            return new Simulation(checkPods.get(), new MissingImages(missingImages.get()), workers);
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private InetSocketAddress logAddress() throws IOException {
        byte[] bytes = GoIp.orNull(address.get());
        if (bytes == null || InetAddress.getByAddress(bytes).isAnyLocalAddress()) {
            throw new IOException(
                    "--address " + address.get() + ": give one IP address of this machine");
        }
        if (!Urls.isPort(port.get().toString())) {
            throw new IOException("--port " + port.get() + ": ports go from 0 to 65535");
        }
        return new InetSocketAddress(InetAddress.getByAddress(bytes), port.get());
    }

    private static String nodeName(KubeConfig kubeconfig, String file) throws IOException {
        String certificate = kubeconfig.clientCertificate();
        if (certificate != null) {
            Matcher found =
                    NODE.matcher(
                            Subjects.commonName(Pem.certificates(certificate, file).getFirst()));
            if (found.matches()) {
                return found.group(1);
            }
        }
        throw new IOException(
                file + " must have a client certificate with the common name system:node:<name>");
    }
}
