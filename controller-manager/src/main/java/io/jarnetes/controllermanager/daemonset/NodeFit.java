package io.jarnetes.controllermanager.daemonset;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.DaemonSet;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Decides whether a daemon belongs on a node, and prepares its pod for that node. */
final class NodeFit {

    private static final String[][] TOLERATED = {
        {"node.kubernetes.io/not-ready", "NoExecute"},
        {"node.kubernetes.io/unreachable", "NoExecute"},
        {"node.kubernetes.io/disk-pressure", "NoSchedule"},
        {"node.kubernetes.io/memory-pressure", "NoSchedule"},
        {"node.kubernetes.io/pid-pressure", "NoSchedule"},
        {"node.kubernetes.io/unschedulable", "NoSchedule"}
    };

    /**
     * @param run whether to create a pod there
     * @param keep whether an existing pod may stay
     */
    record Verdict(boolean run, boolean keep) {}

    private NodeFit() {}

    static Verdict of(DaemonSet set, Node node) {
        Pod pod = set.templatePod();
        String wanted = pod.nodeName();
        if (!wanted.isEmpty() && !wanted.equals(node.name())
                || !RequiredNodeAffinity.of(pod.spec()).matches(node.name(), node.labels())) {
            return new Verdict(false, false);
        }
        List<Toleration> tolerations = Toleration.allOf(tolerations(pod));
        boolean run = true;
        boolean keep = true;
        for (Taint taint : node.taints()) {
            if (taint.hard() && !Toleration.anyTolerates(tolerations, taint)) {
                run = false;
                keep &= !taint.effect().equals("NoExecute");
            }
        }
        return new Verdict(run, keep);
    }

    /** The tolerations of the template, and those that every daemon has. */
    static ArrayNode tolerations(Pod pod) {
        ArrayNode all =
                pod.tolerationTrees() instanceof ArrayNode there ? there.deepCopy() : Trees.array();
        for (String[] taint : TOLERATED) {
            add(all, taint[0], taint[1]);
        }
        if (pod.hostNetwork()) {
            add(all, "node.kubernetes.io/network-unavailable", "NoSchedule");
        }
        return all;
    }

    /** Replaces tolerations that differ only in a time limit, because the first match decides. */
    private static void add(ArrayNode tolerations, String key, String effect) {
        ObjectNode toleration = Json.of("key", key, "operator", "Exists", "effect", effect);
        List<Toleration> before = Toleration.allOf(tolerations);
        if (before.contains(Toleration.of(toleration))) {
            return;
        }
        boolean replaced = false;
        for (int i = 0; i < before.size(); i++) {
            Toleration there = before.get(i);
            if (there.equals(new Toleration(key, "Exists", "", effect, there.seconds()))) {
                tolerations.set(i, toleration);
                replaced = true;
            }
        }
        if (!replaced) {
            tolerations.add(toleration);
        }
    }

    /** Replaces the required node affinity by a term that names only this node. */
    static void pin(ObjectNode spec, String node) {
        ObjectNode term = Trees.object();
        term.withArrayProperty("matchFields")
                .add(Json.of("key", "metadata.name", "operator", "In", "values", List.of(node)));
        spec.withObjectProperty("affinity")
                .withObjectProperty("nodeAffinity")
                .set(RequiredNodeAffinity.REQUIRED, Json.of("nodeSelectorTerms", List.of(term)));
    }
}
