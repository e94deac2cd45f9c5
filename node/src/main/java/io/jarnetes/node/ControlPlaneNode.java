package io.jarnetes.node;

import io.jarnetes.base.Invocation;
import io.jarnetes.base.Program;
import io.jarnetes.base.log.KlogLog;
import io.jarnetes.base.log.Log;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.net.kubeconfig.KubeConfig;
import io.jarnetes.node.SimulatedNodesConfig.SimulatedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/** A simulated node that also shows static Pods, with the role and taint that kubeadm gives it. */
public final class ControlPlaneNode implements Program {

    public static final String NAME = "controlplane";

    private static final String ROLE = "node-role.kubernetes.io/control-plane";

    /** Owns the static Pods, which run whether or not the node does. */
    public interface Source {

        List<StaticPod> pods();

        /**
         * Called after each sync, with the Pods whose mirrors are Ready or were rejected by the API
         * server.
         */
        void settled(List<StaticPod> pods);

        void notice(String sentence);
    }

    private final Path kubeconfig;
    private final Path administrator;
    private final Simulation simulation;
    private final Source source;

    /**
     * @param administrator the kubeconfig that creates the Node: no node may give itself a role
     */
    public ControlPlaneNode(
            Path kubeconfig, Path administrator, Simulation simulation, Source source) {
        this.kubeconfig = kubeconfig;
        this.administrator = administrator;
        this.simulation = simulation;
        this.source = source;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public int run(Invocation invocation) throws IOException {
        Log log = new KlogLog(invocation.err(), false, 0, "node.go:1");
        SimulatedNode node =
                new SimulatedNode(
                        NAME,
                        NodeAddresses.CONTROL_PLANE_INDEX,
                        KubeConfig.load(kubeconfig, log),
                        this);
        var config =
                new SimulatedNodesConfig(
                        List.of(node), SimulatedNodesConfig.KUBELET_VERSION, null, simulation);
        try (SimulatedNodes running = SimulatedNodes.start(config, invocation.time(), log)) {
            return running.awaitExit(invocation);
        }
    }

    Source source() {
        return source;
    }

    /** Why this node, as it registers, wouldn't admit a manifest's Pod; empty if it would. */
    public static Optional<String> rejection(ObjectNode manifest) {
        ObjectNode node = NodeObject.registration(NAME, false);
        node.withObject("/metadata/labels").put(ROLE, "");
        node.putObject("status").set("allocatable", NodeObject.allocatable());
        Pod pod = new Pod(KubeObject.of(manifest));
        return Rejection.ofSpec(pod)
                .or(() -> Rejection.of(pod, List.of(), new Node(KubeObject.of(node))))
                .map(Rejection::message);
    }

    KubeObject register(ObjectNode node, Log log) {
        node.withObjectProperty("metadata").withObjectProperty("labels").put(ROLE, "");
        node.withObjectProperty("spec")
                .putArray("taints")
                .add(Json.of("key", ROLE, "effect", "NoSchedule"));
        try (ApiClient client =
                ApiClient.connect(KubeConfig.loadAdministrator(administrator, log), "jarnetes")) {
            return client.create(Resource.NODES, "", node);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The static Pod of a mirror, if a real program runs in it. */
    Optional<StaticPod> real(KubeObject mirror) {
        return source.pods().stream()
                .filter(pod ->
                        pod.isReal()
                                && pod.mirror().key().equals(mirror.key())
                                && Pod.isMirror(mirror.tree()))
                .findFirst();
    }
}
