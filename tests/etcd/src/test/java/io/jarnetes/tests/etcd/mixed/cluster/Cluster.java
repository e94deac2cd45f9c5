package io.jarnetes.tests.etcd.mixed.cluster;

import io.jarnetes.etcd.proto.etcdserverpb.Member;
import io.jarnetes.etcd.proto.etcdserverpb.MemberListRequest;
import io.jarnetes.etcd.proto.etcdserverpb.StatusResponse;
import io.jarnetes.etcd.server.net.EtcdRuntime;
import io.jarnetes.etcd.server.program.EtcdProgram;
import io.jarnetes.etcd.server.start.Server;
import io.jarnetes.etcd.server.start.ServerProgram;
import io.jarnetes.tests.support.Eventually;
import io.jarnetes.tests.support.TestPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * A cluster with members of both implementations on loopback, with the same flags. Upstream's
 * etcdctl is its client.
 */
public final class Cluster implements AutoCloseable {
    private static final String TOKEN = "mixed";
    private static final int LOOP_THREADS = 2;

    /** The largest number of members that a cluster may have over time. */
    private static final int MAX_NODES = 12;

    private final Path dir;
    private final Upstream upstream;
    private final Settings settings;
    private final EtcdRuntime runtime = EtcdRuntime.create(LOOP_THREADS);
    private final PeerNetwork network = new PeerNetwork();
    private final List<Node> nodes = new CopyOnWriteArrayList<>();
    private final Map<String, Endpoint> endpoints = new ConcurrentHashMap<>();

    /** The members whose version isn't the one that the cluster began with. */
    private final Map<Node, Upstream> versions = new ConcurrentHashMap<>();

    /** Reserved together, so that no two members get the same port. */
    private final Iterator<Integer> ports;

    private Cluster(Path dir, Upstream upstream, Settings settings) {
        this.dir = dir;
        this.upstream = upstream;
        this.settings = settings;
        ports = TestPorts.take(2 * MAX_NODES).iterator();
    }

    /** Starts a new cluster with members m0, m1 and so on, and waits until they serve. */
    public static Cluster start(
            Path dir, Upstream upstream, Settings settings, Implementation... implementations)
            throws IOException {
        Cluster cluster = new Cluster(dir, upstream, settings);
        try {
            for (Implementation implementation : implementations) {
                cluster.nodes.add(cluster.place("m" + cluster.nodes.size(), implementation));
            }
            for (Node node : cluster.nodes) {
                cluster.begin(node, node.implementation(), "new");
            }
            for (Node node : cluster.nodes) {
                cluster.awaitServing(node);
            }
            return cluster;
        } catch (RuntimeException | Error e) {
            cluster.close();
            throw e;
        }
    }

    private Node place(String name, Implementation implementation) {
        String scheme = settings.tls() == null ? "http" : "https";
        String clientUrl = "http://127.0.0.1:" + ports.next();
        int listening = ports.next();
        int advertised = settings.proxies() ? network.proxy(listening) : listening;
        String host = scheme + "://127.0.0.1:";
        return new Node(name, implementation, dir, clientUrl, host + advertised, host + listening);
    }

    private void begin(Node node, Implementation implementation, String state) {
        Upstream version = versions.getOrDefault(node, upstream);
        ServerProgram program =
                implementation == Implementation.GO
                        ? version.program()
                        : ServerProgram.ours(version.compatibility())
                                .with(() -> new EtcdProgram(runtime, settings.extras()))
                                .killable(settings.processes());
        String initial =
                nodes.stream()
                        .map(n -> n.name() + "=" + n.peerUrl())
                        .collect(Collectors.joining(","));
        String[] flags = flags(node, state).toArray(String[]::new);
        node.runs(implementation, Server.launch(program, node.place(initial), flags));
    }

    private List<String> flags(Node node, String state) {
        List<String> flags = new ArrayList<>();
        flags.add("--listen-peer-urls=" + node.listenPeerUrl());
        flags.add("--initial-cluster-state=" + state);
        flags.add("--initial-cluster-token=" + TOKEN);
        flags.addAll(settings.flags());
        PeerTls tls = settings.tls();
        if (tls != null) {
            tls.flags().forEach(flag -> flags.add(flag.replace(PeerTls.MEMBER, node.name())));
        }
        return flags;
    }

    /** Waits until the member answers clients and has a leader. */
    void awaitServing(Node node) {
        node.running().awaitServing();
        Eventually.until(
                node + " to have a leader", () -> endpoint(node).status().getLeader() != 0);
    }

    public Upstream upstream() {
        return upstream;
    }

    /** Has an effect only {@linkplain Settings#withProxies with proxies}. */
    public PeerNetwork network() {
        return network;
    }

    public List<Node> nodes() {
        return List.copyOf(nodes);
    }

    public Node node(String name) {
        return nodes.stream()
                .filter(n -> n.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no member " + name));
    }

    /** The first running member of an implementation. */
    public Node any(Implementation implementation) {
        return nodes.stream()
                .filter(n -> n.implementation() == implementation && n.isRunning())
                .findFirst()
                .orElseThrow(() ->
                        new IllegalStateException("no member of " + implementation + " runs"));
    }

    public List<Node> running() {
        return nodes.stream().filter(Node::isRunning).toList();
    }

    public Endpoint endpoint(Node node) {
        return endpoints.computeIfAbsent(node.clientUrl(), Endpoint::new);
    }

    /** Upstream's etcdctl, with all running members as endpoints. */
    public Etcdctl ctl() {
        return Etcdctl.of(upstream, running().stream().map(Node::clientUrl).toList());
    }

    public Etcdctl ctl(Node node) {
        return Etcdctl.of(upstream, List.of(node.clientUrl()));
    }

    /** The cluster's members, as a running member reports them after a linearizable read. */
    public List<Member> members() {
        return membersOf(running().getFirst());
    }

    /** The cluster's members as one member knows them, which may be out of date. */
    private List<Member> membersOf(Node node) {
        return endpoint(node)
                .cluster()
                .memberList(MemberListRequest.getDefaultInstance())
                .getMembersList();
    }

    public long id(Node node) {
        return members().stream()
                .filter(m -> m.getPeerURLs(0).equals(node.peerUrl()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(node + " is not a member"))
                .getID();
    }

    private String hexId(Node node) {
        return Long.toHexString(id(node));
    }

    /** Adds a member and starts it, with no data. */
    public Node join(String name, Implementation implementation, boolean learner)
            throws IOException {
        Node node = add(name, implementation, learner);
        startAdded(node);
        return node;
    }

    /** Adds a member to the membership, but not yet to {@link #nodes}. */
    public Node add(String name, Implementation implementation, boolean learner) {
        Node node = place(name, implementation);
        String[] words =
                learner
                        ? new String[] {
                            "member", "add", name, "--peer-urls=" + node.peerUrl(), "--learner"
                        }
                        : new String[] {"member", "add", name, "--peer-urls=" + node.peerUrl()};
        patiently("Peer URLs already exists", words);
        return node;
    }

    public void startAdded(Node node) throws IOException {
        // A new member uses the list of the first member that answers, like upstream, so all must
        // know the change before it starts.
        Eventually.until(
                "all members to know " + node,
                () -> running().stream().allMatch(n -> knows(n, node)));
        nodes.add(node);
        restart(node, node.implementation());
    }

    private boolean knows(Node member, Node other) {
        return membersOf(member).stream().anyMatch(m -> m.getPeerURLs(0).equals(other.peerUrl()));
    }

    /**
     * Repeats a command until the cluster considers itself healthy enough for it.
     *
     * @param done the error if an attempt that timed out has taken effect
     */
    private void patiently(String done, String... words) {
        Eventually.until(
                String.join(" ", words),
                () -> {
                    Etcdctl.Outcome outcome = ctl().attempt(words);
                    if (!outcome.ok() && !outcome.out().contains(done)) {
                        throw new AssertionError(outcome.out());
                    }
                    return true;
                });
    }

    public void promote(Node node) {
        patiently("can only promote a learner member\n", "member", "promote", hexId(node));
    }

    /** Removes a member, which then stops by itself. */
    public void remove(Node node) {
        String id = hexId(node);
        nodes.remove(node);
        patiently("member not found", "member", "remove", id);
        node.running().awaitEnd();
    }

    public void stop(Node node) {
        node.running().end(false);
    }

    public void kill(Node node) {
        node.running().end(true);
    }

    /** Starts a member on its existing directory, possibly with the other implementation. */
    public void restart(Node node, Implementation implementation) throws IOException {
        begin(node, implementation, "existing");
        awaitServing(node);
    }

    /** Stops a member, and starts another program on its directory. */
    public void exchange(Node node, Implementation implementation, Upstream version)
            throws IOException {
        stop(node);
        versions.put(node, version);
        restart(node, implementation);
    }

    /** Ends all members, those that are processes without warning, and starts them again. */
    public void interrupt() throws IOException {
        running().forEach(node -> node.running().close());
        restartAll();
    }

    /** Starts all members again on their existing directories. */
    public void restartAll() throws IOException {
        for (Node node : nodes) {
            begin(node, node.implementation(), "existing");
        }
        nodes.forEach(this::awaitServing);
    }

    /** Waits until all running members know the same leader. */
    public Node leader() {
        Node[] found = new Node[1];
        Eventually.until(
                "one leader",
                () -> {
                    List<Long> leaders =
                            running().stream()
                                    .map(n -> endpoint(n).status().getLeader())
                                    .distinct()
                                    .toList();
                    if (leaders.size() != 1) {
                        return false;
                    }
                    for (Node node : running()) {
                        StatusResponse status = endpoint(node).status();
                        if (status.getHeader().getMemberId() == leaders.getFirst()) {
                            found[0] = node;
                        }
                    }
                    return found[0] != null;
                });
        return found[0];
    }

    /** Makes a member the leader. */
    public void moveLeader(Node target) {
        Eventually.until(
                target + " to lead",
                () -> {
                    Node leader = leader();
                    if (leader == target) {
                        return true;
                    }
                    Etcdctl.Outcome outcome = ctl(leader).attempt("move-leader", hexId(target));
                    if (!outcome.ok()) {
                        throw new AssertionError(outcome.out());
                    }
                    return leader() == target;
                });
    }

    @Override
    public void close() {
        endpoints.values().forEach(Endpoint::close);
        for (Node node : nodes) {
            if (node.isRunning()) {
                node.running().close();
            }
        }
        network.close();
        runtime.close();
    }
}
