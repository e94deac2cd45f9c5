package io.jarnetes.controllermanager.daemonset;

import io.jarnetes.controllermanager.framework.Pods;
import io.jarnetes.kubemodel.NodeSelector;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Requirement;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.DaemonSet;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Decides the next step of a DaemonSet: on which nodes to create pods, which pods to delete, and
 * the set's status.
 */
final class DaemonPlan {

    /**
     * The next step.
     *
     * @param failed the nodes of the failed pods in {@code delete}
     * @param events about the set
     * @param again when to decide again; null to wait for the next change
     */
    record Decision(
            List<String> create,
            List<Pod> delete,
            List<String> failed,
            List<Event> events,
            @Nullable Duration again,
            ObjectNode status) {}

    /** An event about the set. */
    record Event(boolean warning, String reason, String message) {}

    /** Running pods before waiting ones, then older before younger. */
    static final Comparator<Pod> BY_AGE =
            Comparator.comparing((Pod pod) -> pod.nodeName().isEmpty())
                    .thenComparing(Pod::creationTimestamp)
                    .thenComparing(Pod::name);

    private final DaemonPods pods;
    private final Instant now;
    private final Function<String, Duration> backoff;
    private final TreeMap<String, List<Pod>> byNode = new TreeMap<>();
    private final List<String> create = new ArrayList<>();
    private final List<Pod> delete = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private @Nullable Duration again;

    /**
     * @param owned the pods of the set
     * @param hash the hash of the template's revision
     * @param backoff how long a failed pod on a node must still wait before it is deleted
     */
    DaemonPlan(
            DaemonSet set,
            List<Pod> owned,
            String hash,
            Instant now,
            Function<String, Duration> backoff) {
        this.pods = new DaemonPods(set, hash, now);
        this.now = now;
        this.backoff = backoff;
        for (Pod pod : owned) {
            // An adopted pod that is meant for no node is left alone until it has one.
            if (!(pod.deleting() && pod.finished()) && !node(pod).isEmpty()) {
                byNode.computeIfAbsent(node(pod), name -> new ArrayList<>()).add(pod);
            }
        }
    }

    /** The node that a pod runs on, or is meant for. */
    static String node(Pod pod) {
        String bound = pod.nodeName();
        if (!bound.isEmpty()) {
            return bound;
        }
        NodeSelector affinity = RequiredNodeAffinity.of(pod.spec()).affinity();
        for (NodeSelector.Term term :
                affinity == null ? List.<NodeSelector.Term>of() : affinity.terms()) {
            for (Requirement name : term.names()) {
                if (name.operator() == Requirement.Operator.IN) {
                    return name.values().getFirst();
                }
            }
        }
        return "";
    }

    Decision decide(List<Node> nodes) {
        Map<String, NodeFit.Verdict> fit = new TreeMap<>();
        nodes.forEach(node -> fit.put(node.name(), NodeFit.of(pods.set(), node)));
        fit.forEach((name, verdict) -> placed(name, byNode.get(name), verdict));
        withoutNode(fit.keySet());
        // First every node gets its pod. The update continues once those pods are visible.
        if (create.isEmpty() && delete.isEmpty() && pods.set().rolling()) {
            DaemonRollout rollout = new DaemonRollout(pods, byNode, fit);
            rollout.decide();
            create.addAll(rollout.create());
            delete.addAll(rollout.delete());
        }
        // Not only the pods that the status counts: a surge waits for a node's second pod.
        byNode.values()
                .forEach(here ->
                        Pods.nextAvailable(here, pods.set().minReadySeconds(), now)
                                .ifPresent(this::againAfter));
        return new Decision(create, delete, failed, events, again, status(fit));
    }

    private void againAfter(Duration wait) {
        again = again == null || wait.compareTo(again) < 0 ? wait : again;
    }

    private void placed(String node, @Nullable List<Pod> here, NodeFit.Verdict verdict) {
        if (here == null) {
            if (verdict.run()) {
                create.add(node);
            }
        } else if (!verdict.keep()) {
            here.stream().filter(pod -> !pod.deleting()).forEach(delete::add);
        } else {
            List<Pod> running = running(node, here);
            if (!pods.surges()) {
                running.stream().skip(1).forEach(delete::add);
            } else if (running.isEmpty() && verdict.run()) {
                create.add(node);
            } else {
                pair(running);
            }
        }
    }

    /** The pods that count for a node, oldest first; finished ones are deleted. */
    private List<Pod> running(String node, List<Pod> here) {
        List<Pod> running = new ArrayList<>();
        for (Pod pod : here) {
            if (pod.deleting()) {
                continue;
            }
            String phase = pod.phase();
            if (!pod.finished()) {
                running.add(pod);
                continue;
            }
            boolean bad = phase.equals("Failed");
            Duration wait = bad ? backoff.apply(node) : Duration.ZERO;
            if (wait.isPositive()) {
                // Without the delay, a kubelet that refuses the pod would be sent a new one at
                // once, again and again.
                againAfter(wait);
                continue;
            }
            String found = "Found %s daemon pod %s on node %s, will try to %s it";
            events.add(
                    bad
                            ? new Event(
                                    true,
                                    "FailedDaemonPod",
                                    found.formatted("failed", pod.key(), node, "kill"))
                            : new Event(
                                    false,
                                    "SucceededDaemonPod",
                                    found.formatted("succeeded", pod.key(), node, "delete")));
            delete.add(pod);
            if (bad) {
                failed.add(node);
            }
        }
        running.sort(BY_AGE);
        return running;
    }

    /**
     * During an update with a surge, a node may have an old pod that serves beside a new one that
     * starts.
     */
    private void pair(List<Pod> running) {
        Pod fresh = null;
        Pod old = null;
        for (Pod pod : running) {
            boolean updated = pods.hasHash(pod);
            if (updated && fresh == null) {
                fresh = pod;
            } else if (!updated && old == null) {
                old = pod;
            } else {
                delete.add(pod);
            }
        }
        if (fresh != null && old != null && (!old.ready() || pods.available(fresh))) {
            delete.add(old);
        }
    }

    /** Deletes pods whose node is gone: they would wait for it for ever. */
    private void withoutNode(Set<String> nodes) {
        byNode.forEach((node, here) -> {
            if (!nodes.contains(node)) {
                here.stream().filter(pod -> !pod.bound() && !pod.deleting()).forEach(delete::add);
            }
        });
    }

    private ObjectNode status(Map<String, NodeFit.Verdict> fit) {
        int desired = 0;
        int current = 0;
        int misscheduled = 0;
        int ready = 0;
        int updated = 0;
        int available = 0;
        for (Map.Entry<String, NodeFit.Verdict> entry : fit.entrySet()) {
            Pod pod =
                    byNode.getOrDefault(entry.getKey(), List.of()).stream()
                            .min(BY_AGE)
                            .map(Pod::new)
                            .orElse(null);
            if (!entry.getValue().run()) {
                misscheduled += pod == null ? 0 : 1;
                continue;
            }
            desired++;
            if (pod != null) {
                current++;
                ready += pod.ready() ? 1 : 0;
                available += pods.available(pod) ? 1 : 0;
                updated += pods.updated(pod) ? 1 : 0;
            }
        }
        DaemonSet set = pods.set();
        ObjectNode status = set.copyOfStatus();
        status.put("currentNumberScheduled", current);
        status.put("numberMisscheduled", misscheduled);
        status.put("desiredNumberScheduled", desired);
        status.put("numberReady", ready);
        status.put("observedGeneration", set.generation());
        Trees.putCount(status, "updatedNumberScheduled", updated);
        Trees.putCount(status, "numberAvailable", available);
        Trees.putCount(status, "numberUnavailable", desired - available);
        return status;
    }
}
