package io.jarnetes.testhost;

import io.jarnetes.apiserver.server.lab.TestOverrides;
import io.jarnetes.cluster.control.Control;
import io.jarnetes.cluster.control.Request;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.text.UserException;
import io.jarnetes.controllermanager.nodelifecycle.NodeLifecycleController;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.node.NodeProgram;
import java.time.Clock;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The faults that a test can cause. Each method returns when its fault is in effect. */
public final class Faults {

    private static final String NODES = "/api/v1/nodes/";
    private static final String ENDPOINTS = "daemonEndpoints";

    /** Conflicts with controllers pass, but a webhook may answer every write with one. */
    private static final int WRITE_ATTEMPTS = 20;

    private final Running running;
    private final Control control;
    private final TestOverrides overrides;
    private final Clock clock;

    /** Where the simulated nodes serve logs since their last restart; null before the first. */
    private @Nullable JsonNode endpoints;

    Faults(Running running, Control control, TestOverrides overrides, Clock clock) {
        this.running = running;
        this.control = control;
        this.overrides = overrides;
        this.clock = clock;
    }

    /** Stops the API server, starts it on the same port, and waits for it and its clients. */
    public synchronized void restartApiServer() {
        overrides.noteRestart();
        control.execute(new Request.Restart(List.of("kube-apiserver")));
        try (ApiProbe api = running.api()) {
            Running.await("kube-apiserver", () -> running.storage().isPresent() && api.isReady());
        }
        running.awaitWatches();
    }

    /** Drops all history, so that every watch ends and its client must list again. */
    public synchronized void compact() {
        running.storage()
                .orElseThrow(() -> new UserException("kube-apiserver isn't running"))
                .compact();
        running.awaitWatches();
    }

    /** Stops a node, and marks it at once as the node controller would after its grace period. */
    public synchronized void stopNode(String name) {
        control.execute(Request.stop(checked(name)));
        try (ApiProbe api = running.api()) {
            awaitNodes(api);
            // The node controller skips a Pod whose latest status it hasn't seen yet.
            running.awaitWatches();
            editStatus(api, name, node -> NodeLifecycleController.unknown(node, clock.instant()));
        }
        running.awaitReactions();
    }

    public synchronized void startNode(String name) {
        control.execute(Request.start(checked(name)));
        try (ApiProbe api = running.api()) {
            awaitNodes(api);
        }
        running.awaitReactions();
    }

    /** Restores the objects, and then stops or starts nodes until exactly these are stopped. */
    synchronized void reset(List<String> stopped, Runnable restoreObjects) {
        // Objects come first, because a webhook or policy of the last test may lock the nodes out.
        restoreObjects.run();
        List<String> now = control.switches().stoppedNodes();
        if (!now.equals(stopped)) {
            now.stream().filter(node -> !stopped.contains(node)).forEach(this::startNode);
            stopped.stream().filter(node -> !now.contains(node)).forEach(this::stopNode);
            restoreObjects.run();
        }
        if (endpoints != null) {
            // The restored Nodes may have the port of an earlier run.
            try (ApiProbe api = running.api()) {
                control.switches()
                        .runningNodes()
                        .forEach(name -> editStatus(api, name, this::withEndpoints));
            }
        }
    }

    private ObjectNode withEndpoints(Node node) {
        ObjectNode tree = node.copy();
        tree.withObjectProperty("status").set(ENDPOINTS, endpoints);
        return tree;
    }

    /** All simulated nodes are one program, so they all register again when one stops or starts. */
    private void awaitNodes(ApiProbe api) {
        List<String> nodes = control.switches().runningNodes();
        if (!nodes.isEmpty()) {
            Running.await(
                    "the nodes to register",
                    () ->
                            running.latest(NodeProgram.class)
                                    .filter(NodeProgram::isReady)
                                    .isPresent());
            Answer node = api.ask(NODES + nodes.getFirst());
            if (Running.found(node)) {
                endpoints = Trees.find(node.json(), "status", ENDPOINTS);
            }
        }
    }

    /** Does nothing if the test has deleted the Node. */
    private static void editStatus(ApiProbe api, String name, Function<Node, ObjectNode> edit) {
        Answer answer;
        int attempts = 0;
        do {
            answer = api.ask(NODES + name);
            if (answer.ok()) {
                ObjectNode edited = edit.apply(new Node(KubeObject.of(answer.json())));
                answer = api.send("PUT", NODES + name + "/status", edited);
            }
        } while (answer.code() == 409 && ++attempts < WRITE_ATTEMPTS);
        var _ = Running.found(answer, "the status of " + name + " can't be written");
    }

    private String checked(String node) {
        List<String> all = running.lines().nodeNames();
        if (!all.contains(node)) {
            throw new UserException(
                    "there is no simulated node \"%s\"; %s"
                            .formatted(
                                    node,
                                    all.isEmpty()
                                            ? "this cluster has none"
                                            : "the nodes are " + String.join(", ", all)));
        }
        return node;
    }
}
