package io.jarnetes.cluster.components;

import io.jarnetes.apiserver.server.health.ComponentPorts;
import io.jarnetes.apiserver.server.options.AddonNames;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.cluster.directory.Ports;
import io.jarnetes.cluster.directory.Remembered;
import io.jarnetes.cluster.directory.Swap;
import io.jarnetes.cluster.directory.WorkerFiles;
import io.jarnetes.cluster.manifests.Manifests;
import io.jarnetes.cluster.network.BindAddress;
import io.jarnetes.cluster.spec.ClusterSpec;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.cluster.state.MemberList;
import io.jarnetes.cluster.state.MemberSlot;
import io.jarnetes.cluster.text.Hosts;
import io.jarnetes.kubemodel.simulated.WebhookSkip;
import io.jarnetes.node.ControlPlaneNode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Builds the command line of every component. It is the same whether the component runs in this
 * process or in its own.
 */
public final class CommandLines {

    public static final String POD_RANGE = "10.200.0.0/16";
    public static final String SERVICE_RANGE = "10.0.0.0/24";
    public static final String SERVICE_ADDRESS = "10.0.0.1";
    public static final String DNS_ADDRESS = "10.0.0.10";
    public static final String NEW_CLUSTER = "--initial-cluster-state=new";
    public static final String EXISTING_CLUSTER = "--initial-cluster-state=existing";

    static final String SERVICE_RANGE_FLAG = "--service-cluster-ip-range=" + SERVICE_RANGE;
    private static final String PLAIN_LOOPBACK = "--permit-plain-loopback";
    static final String IDENTITY = "--leader-elect-identity";
    private static final String SIMULATED_NODES = "--simulated-nodes";
    private static final String MISSING_ADDONS = "--missing-addons";
    private static final String ENABLE_PLUGINS = "enable-admission-plugins";
    private static final String DISABLE_PLUGINS = "disable-admission-plugins";
    private static final List<String> OWN_FLAGS =
            List.of(
                    SIMULATED_NODES,
                    "--" + WebhookSkip.FLAG,
                    MISSING_ADDONS,
                    PLAIN_LOOPBACK,
                    IDENTITY);

    private final ClusterSpec options;

    private final BindAddress bind;
    private final BindAddress apiserverBind;
    private final WorkerLines workers;
    private volatile Ports ports;
    private final Path dir;
    private final Path pki;
    private final String identity;
    private final boolean staticPods;

    public CommandLines(ClusterSpec options, Ports ports, String identity) {
        this.options = options;

        this.bind = BindAddress.of(options.bindAddress());
        this.ports = ports;
        this.dir = options.dataDir();
        this.pki = dir.resolve("pki");
        this.identity = identity;
        this.staticPods = Manifests.of(dir).isPresent();
        this.apiserverBind = BindAddress.of(options.apiserverBindAddress());
        this.workers = new WorkerLines(options.workers(), new WorkerFiles(dir), pki);
    }

    /** The lines of the control plane that was last started on a data directory. */
    public static CommandLines ofLastStart(Path dir) {
        Remembered remembered = Remembered.read(dir);
        ClusterSpec options = remembered.lastStart();
        Ports ports = Ports.plan(options, remembered.ports());
        return new CommandLines(options, ports, remembered.identity());
    }

    /** One component: its name, its program, its arguments and its environment. */
    public record Line(
            String component, String program, List<String> args, Map<String, String> env) {

        Line(String component, String program, List<String> args) {
            this(component, program, args, Map.of());
        }

        public Line with(List<String> otherArgs) {
            return new Line(component, program, otherArgs, env);
        }

        /** Whether {@code --static-pods} runs this component as a static Pod. */
        public boolean hasManifest() {
            return ComponentOptions.PROGRAMS.contains(program);
        }

        /** The names of the flags that upstream's program of the same name would refuse. */
        public List<String> ownFlags() {
            return args.stream()
                    .map(arg -> arg.split("=", 2)[0])
                    .filter(OWN_FLAGS::contains)
                    .toList();
        }
    }

    /** A member of etcd. Its client URL is for programs on this machine. */
    public record Member(String name, Path folder, String clientUrl, String peerUrl) {
        /** The subfolder that belongs to etcd. A manifest's folder may hold other files too. */
        public Path files() {
            return folder.resolve("member");
        }
    }

    /** etcd's members. They can change while the cluster runs, and their names may have gaps. */
    public List<Member> members() {
        return ports.members().stream().filter(MemberSlot::isMember).map(this::member).toList();
    }

    public Member member(MemberSlot slot) {
        return new Member(
                slot.name(),
                staticPods ? Manifests.memberFolder(dir, slot.name()) : dir.resolve(slot.name()),
                url(bind.local(), slot.clientPort()),
                peerUrl(slot.peerPort()));
    }

    /** Empty if no member has ever had this name. */
    public Optional<MemberSlot> slot(String name) {
        return ports.members().stream().filter(slot -> slot.name().equals(name)).findFirst();
    }

    public boolean isMember(String name) {
        return slot(name).filter(MemberSlot::isMember).isPresent();
    }

    public boolean isLearner(String name) {
        return slot(name).filter(slot -> slot.role() == MemberSlot.Role.LEARNER).isPresent();
    }

    /** The names of the members that aren't learners. */
    public List<String> voters() {
        return members().stream().map(Member::name).filter(name -> !isLearner(name)).toList();
    }

    public boolean majorityRuns(Predicate<String> runs) {
        List<String> voters = voters();
        return MemberList.isQuorum(voters.stream().filter(runs).count(), voters.size());
    }

    public ClusterSpec spec() {
        return options;
    }

    /** The holder in our components' Leases. */
    public String identity() {
        return identity;
    }

    public Ports ports() {
        return ports;
    }

    /** Sets the members for which command lines are built from now on. */
    public synchronized void use(List<MemberSlot> members) {
        ports = ports.withMembers(members);
    }

    public Line line(MemberSlot slot) {
        return new Line(slot.name(), "etcd", extra("etcd").over(etcd(slot)));
    }

    List<Line> memberLines() {
        return ports.members().stream().filter(MemberSlot::isMember).map(this::line).toList();
    }

    /** All components, ordered so that each comes after those that it depends on. */
    public List<Line> all() {
        List<Line> lines = new ArrayList<>(memberLines());
        Map<String, String> others =
                Map.of(
                        ComponentPorts.CONTROLLER_MANAGER_VARIABLE,
                        String.valueOf(ports.controllerManager()),
                        ComponentPorts.SCHEDULER_VARIABLE,
                        String.valueOf(ports.scheduler()));
        lines.add(new Line("kube-apiserver", "kube-apiserver", apiserver(), others));
        if (options.components().apiOnly()) {
            return lines;
        }
        ControllerLines controllers = new ControllerLines(this);
        lines.add(
                new Line(
                        "kube-controller-manager",
                        "kube-controller-manager",
                        extra("kube-controller-manager")
                                .over(workers.controllerManager(controllers.controllerManager()))));
        lines.add(
                new Line(
                        "kube-scheduler",
                        "kube-scheduler",
                        controllers.scheduler(extra("kube-scheduler"))));
        if (options.nodes() > 0) {
            lines.add(nodes(nodeNames()));
        }
        if (staticPods) {
            lines.add(new Line(ControlPlaneNode.NAME, ControlPlaneNode.NAME, List.of()));
        }
        if (options.workers().enabled()) {
            lines.add(workers.support());
        }
        return lines;
    }

    /** The nodes node-N, and with static Pods also the control plane's node. */
    public List<String> simulatedNodes() {
        List<String> names = new ArrayList<>(nodeNames());
        if (staticPods) {
            names.add(ControlPlaneNode.NAME);
        }
        return names;
    }

    private ExtraArgs extra(String program) {
        return new ExtraArgs(options.components(), program);
    }

    /** Where the keys and certificates are. */
    public Path pki() {
        return pki;
    }

    /**
     * The client URLs of the voters, for programs on this machine. Learners refuse most requests.
     */
    public List<String> etcdEndpoints() {
        return members().stream()
                .filter(member -> !isLearner(member.name()))
                .map(Member::clientUrl)
                .toList();
    }

    public String etcdServersFlag() {
        return "--etcd-servers=" + String.join(",", etcdEndpoints());
    }

    /** The API server's URL for programs on this machine. */
    public String apiserverUrl() {
        return apiserverUrl(apiserverBind.local());
    }

    public String apiserverUrl(String host) {
        return Hosts.url("https", host, ports.apiserver());
    }

    private String url(String host, int port) {
        return Hosts.url(options.insecureEtcd() ? "http" : "https", host, port);
    }

    /** Peer URLs are stored in etcd's data, so they are on loopback, which never changes. */
    public String peerUrl(int port) {
        return url(ClusterSpec.LOOPBACK, port);
    }

    public String initialCluster() {
        return members().stream()
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
    }

    String file(String name) {
        return pki.resolve(name).toString();
    }

    private List<String> etcd(MemberSlot slot) {
        String client = url(bind.local(), slot.clientPort());
        String listen = url(bind.text(), slot.clientPort());
        String peer = peerUrl(slot.peerPort());
        List<String> args = new ArrayList<>();
        args.add("--name=" + slot.name());
        args.add("--data-dir=" + dir.resolve(slot.name()));
        args.add("--listen-client-urls=" + listen);
        args.add("--advertise-client-urls=" + client);
        args.add("--listen-peer-urls=" + peer);
        args.add("--initial-advertise-peer-urls=" + peer);
        args.add("--initial-cluster=" + initialCluster());
        args.add(ports.membersChanged() ? EXISTING_CLUSTER : NEW_CLUSTER);
        args.add("--initial-cluster-token=jarnetes");
        if (options.temporary()) {
            args.add("--unsafe-no-fsync");
        }
        if (!options.insecureEtcd()) {
            args.add("--cert-file=" + file("etcd/server.crt"));
            args.add("--key-file=" + file("etcd/server.key"));
            args.add("--client-cert-auth");
            args.add("--trusted-ca-file=" + file("etcd/ca.crt"));
            args.add("--peer-cert-file=" + file("etcd/peer.crt"));
            args.add("--peer-key-file=" + file("etcd/peer.key"));
            args.add("--peer-client-cert-auth");
            args.add("--peer-trusted-ca-file=" + file("etcd/ca.crt"));
        }
        return args;
    }

    private List<String> apiserver() {
        ExtraArgs extra = extra("kube-apiserver");
        List<String> args = new ArrayList<>();
        args.add("--bind-address=" + apiserverBind.text());
        args.add("--secure-port=" + ports.apiserver());
        args.add(etcdServersFlag());
        if (!options.insecureEtcd()) {
            args.add("--etcd-cafile=" + file("etcd/ca.crt"));
            args.add("--etcd-certfile=" + file("apiserver-etcd-client.crt"));
            args.add("--etcd-keyfile=" + file("apiserver-etcd-client.key"));
        }
        args.add("--allow-privileged=true");
        if (options.workers().enabled()) {
            args.addAll(workers.apiserver());
        } else {
            args.add("--anonymous-auth=false");
        }
        // The API server refuses flags that contradict each other, so ours give way.
        if (!extra.has("authorization-config")) {
            args.add("--authorization-mode=Node,RBAC");
        }
        if (!extra.list(DISABLE_PLUGINS).contains("NodeRestriction")) {
            args.add("--" + ENABLE_PLUGINS + "=NodeRestriction");
        }
        if (options.components().apiOnly()
                && !extra.list(ENABLE_PLUGINS).contains("ServiceAccount")) {
            // As in envtest: it would refuse every Pod, because no controller creates accounts.
            args.add("--" + DISABLE_PLUGINS + "=ServiceAccount");
        }
        if (!simulatedNodes().isEmpty()) {
            args.add(SIMULATED_NODES + "=" + String.join(",", simulatedNodes()));
            args.add("--kubelet-certificate-authority=" + file("ca.crt"));
        }
        if (!missingAddons().isEmpty()) {
            args.add(MISSING_ADDONS + "=" + String.join(",", missingAddons()));
        }
        args.add("--client-ca-file=" + file("ca.crt"));
        if (options.temporary()) {
            // A new JVM's first TLS handshake would delay its first test.
            args.add(PLAIN_LOOPBACK);
            args.add("--token-auth-file=" + file("tokens.csv"));
        }
        args.add("--tls-cert-file=" + file("kube-api-server.crt"));
        args.add("--tls-private-key-file=" + file("kube-api-server.key"));
        args.add("--service-account-issuer=https://kubernetes.default.svc.cluster.local");
        args.add("--service-account-key-file=" + file("service-accounts.crt"));
        args.add("--service-account-signing-key-file=" + file("service-accounts.key"));
        args.add(SERVICE_RANGE_FLAG);
        args.add("--encryption-provider-config=" + file(Swap.KEYS));
        args.add("--storage-media-type=" + options.storageMediaType());
        args.add("--v=" + options.verbosity());
        return extra.over(args);
    }

    private List<String> missingAddons() {
        if (options.workers().enabled()) {
            return workers.missingAddons();
        }
        if (options.nodes() == 0) {
            return List.of();
        }
        List<String> missing = new ArrayList<>(AddonNames.ALL);
        if (options.components().checkPods()) {
            // The API server itself serves the metrics of simulated nodes that check Pods.
            missing.remove(AddonNames.METRICS);
        }
        if (!extra("kube-scheduler").has("config")) {
            missing.add(AddonNames.SECOND_SCHEDULER);
        }
        return missing;
    }

    Line nodes(List<String> names) {
        List<String> args = new ArrayList<>();
        for (String node : names) {
            args.add("--kubeconfig=" + file(node + ".kubeconfig"));
        }
        args.add("--volumes-kubeconfig=" + file("admin.kubeconfig"));
        if (!options.components().checkPods()) {
            args.add("--check-pods=false");
        }
        options.missingImages().forEach(name -> args.add("--missing-images=" + name));
        return new Line(Switches.NODES, "node", args);
    }

    public List<String> nodeNames() {
        return IntStream.range(0, options.nodes()).mapToObj(node -> "node-" + node).toList();
    }
}
