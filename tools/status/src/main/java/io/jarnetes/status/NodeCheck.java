package io.jarnetes.status;

import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.observe.Health;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.text.Command;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.status.ApiFacts.NodeState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds simulated nodes that aren't ready, and reasons why no node can take a new Pod. */
record NodeCheck(Evidence seen, Findings found) {
    private static final int MOST_SHOWN = 10;

    /**
     * @param selector the node selector that admission gives a new Pod
     */
    void run(Map<String, String> selector) {
        if (!seen.healthy(HealthCheck.NODES)
                && seen.cluster().health(HealthCheck.NODES).state() == Health.NOT_READY
                && seen.runs(Switches.NODES)
                && seen.cluster().wasReady()) {
            reportUnready();
        }
        List<String> open = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        for (Map.Entry<String, NodeState> each : seen.api().nodes().entrySet()) {
            NodeState node = each.getValue();
            List<String> own =
                    node.obstacles().stream().map(taint -> obstacle(each.getKey(), taint)).toList();
            if (node.ready() && own.isEmpty()) {
                open.add(each.getKey());
            } else if (node.ready() && !node.controlPlane()) {
                obstacles.addAll(own);
            }
        }
        if (open.isEmpty()) {
            if (!obstacles.isEmpty()) {
                notePending(firstFew(", ", obstacles));
            }
        } else if (!selector.isEmpty()
                && Collections.disjoint(open, seen.api().nodesWith(selector))) {
            notePending(
                    "admission gives them the node selector %s, which no node has"
                            .formatted(selector));
        } else if (seen.api().pendingReasons().stream()
                .anyMatch(why -> UpstreamTexts.hasFullNodes(why, open.size()))) {
            // Reading the scheduler's message is cheaper than counting all Pods.
            notePending("every node has as many Pods as it can take");
        }
    }

    private void reportUnready() {
        found.explain(Switches.NODES);
        Set<String> listed = seen.api().nodes().keySet();
        List<String> causes =
                seen.api().unreadyNodes().stream()
                        .filter(name -> !found.explains(name))
                        .map(name ->
                                "the Node "
                                        + name
                                        + (listed.contains(name) ? " isn't Ready" : " was deleted"))
                        .toList();
        if (!causes.isEmpty()) {
            found.add(
                    Kind.NODE_UNREADY.of(
                            firstFew("; ", causes),
                            List.of(
                                    "no Pod is scheduled there; like a kubelet, a simulated node registers when it starts"),
                            List.of(Command.jarnetes("member", "restart", Switches.NODES))));
        }
    }

    /** Joins remarks about nodes, of which there may be a thousand. */
    static String firstFew(String separator, List<String> remarks) {
        int more = remarks.size() - MOST_SHOWN;
        return more <= 0
                ? String.join(separator, remarks)
                : String.join(separator, remarks.subList(0, MOST_SHOWN))
                        + separator
                        + "and "
                        + more
                        + " more";
    }

    static String obstacle(String node, Taint taint) {
        return taint.equals(Backend.CORDON)
                ? node + " is cordoned"
                : node + " has the taint " + taint.key() + ":" + taint.effect();
    }

    private void notePending(String why) {
        found.addRestriction("new Pods stay Pending: " + why);
    }
}
