package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.launcher.advice.Finding;
import io.jarnetes.launcher.cluster.Switches;
import io.jarnetes.launcher.observe.HealthCheck;
import io.jarnetes.launcher.observe.Survey;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Finds simulated nodes that aren't ready, and reasons why no node can take a new Pod. */
record NodeCheck(Evidence seen, Findings found) {

    static final String UNSCHEDULED = "/api/v1/pods?limit=20&fieldSelector=spec.nodeName%3D";

    /**
     * @param selector the node selector that admission gives a new Pod
     */
    void run(Map<String, String> selector) {
        if (!seen.survey().get(Survey.NODES).ok()) {
            return;
        }
        if (!seen.healthy(HealthCheck.NODES) && seen.runs(Switches.NODES) && seen.wasReady()) {
            reportUnready();
        }
        List<Node> closed = new ArrayList<>();
        int open = 0;
        boolean selected = false;
        for (Node node : seen.survey().nodes().values()) {
            if (node.ready() && !node.unschedulable() && taints(node).isEmpty()) {
                open++;
                selected |= node.labels().entrySet().containsAll(selector.entrySet());
            } else if (node.ready()
                    && !node.labels().containsKey("node-role.kubernetes.io/control-plane")) {
                closed.add(node);
            }
        }
        if (open == 0 && !closed.isEmpty()) {
            reportUnschedulable(closed);
        } else if (open > 0 && !selected) {
            notePending(
                    "admission gives them the node selector %s, which no node has"
                            .formatted(selector));
        } else if (open > 0) {
            checkCapacity(open);
        }
    }

    private void reportUnready() {
        found.explain(Switches.NODES);
        Set<String> listed = seen.survey().nodes().keySet();
        List<String> causes =
                HealthCheck.unreadyNodes(seen.survey()).stream()
                        .filter(name -> !found.explains(name))
                        .map(name ->
                                "the Node "
                                        + name
                                        + (listed.contains(name) ? " isn't Ready" : " was deleted"))
                        .toList();
        if (!causes.isEmpty()) {
            found.add(
                    new Finding(
                            "node-unready",
                            String.join("; ", causes),
                            List.of(
                                    "no Pod is scheduled there; like a kubelet, a simulated node registers when it starts"),
                            List.of(seen.cures().jarnetes("member", "restart", Switches.NODES))));
        }
    }

    /** The taints that keep Pods off a node, except those that the node controller manages. */
    private static List<Taint> taints(Node node) {
        List<Taint> taints = new ArrayList<>();
        for (Taint taint : node.taints()) {
            if (taint.hard()
                    && !taint.key()
                            .matches(
                                    "node\\.kubernetes\\.io/(not-ready|unreachable|unschedulable)")) {
                taints.add(taint);
            }
        }
        return taints;
    }

    private void reportUnschedulable(List<Node> nodes) {
        List<String> causes = new ArrayList<>();
        for (Node node : nodes) {
            if (node.unschedulable()) {
                causes.add(node.name() + " is cordoned");
            }
            for (Taint taint : taints(node)) {
                causes.add(node.name() + " has the taint " + taint.key() + ":" + taint.effect());
            }
        }
        notePending(String.join(", ", causes));
    }

    private void notePending(String why) {
        found.addRestriction("new Pods stay Pending: " + why);
    }

    /** Reads the scheduler's message on Pending Pods, which is cheaper than counting all Pods. */
    private void checkCapacity(int open) {
        for (ObjectNode tree : seen.survey().get(UNSCHEDULED).items()) {
            KubeObject pod = KubeObject.of(tree);
            String why = pod.condition("PodScheduled").message();
            if (why.contains(" " + open + " Too many pods")) {
                notePending("every node has as many Pods as it can take");
                return;
            }
        }
    }
}
