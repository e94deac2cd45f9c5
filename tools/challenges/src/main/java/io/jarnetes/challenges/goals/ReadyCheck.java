package io.jarnetes.challenges.goals;

import io.jarnetes.challenges.format.Entry;
import io.jarnetes.cluster.components.Switches;
import io.jarnetes.cluster.directory.ExtraArgs;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Workload;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * The check {@code ready}. A status stays as it is when its writer dies, so this also looks at the
 * Pods, their nodes and the controller.
 */
record ReadyCheck(Inspection cluster, ObjectRef name, KubeObject object, int replicas) {

    private static final List<String> WITH_REPLICAS =
            List.of("deployments", "statefulsets", "daemonsets", "services");
    private static final List<String> OTHERS =
            List.of("pods", "nodes", "persistentvolumeclaims", "jobs");

    static Rule parse(Entry entry, Checks checks) {
        ObjectRef name = checks.object(entry.keys("object", "namespace", "replicas"));
        String plural = Kinds.BUILT_IN.named(name.kind()).map(Resource::plural).orElse("");
        if (OTHERS.contains(plural)) {
            entry.keys("object", "namespace");
        } else if (!WITH_REPLICAS.contains(plural)) {
            throw entry.get("object")
                    .mistake(
                            "ready is for %s, %s; use field for other kinds"
                                    .formatted(
                                            String.join(", ", WITH_REPLICAS),
                                            String.join(", ", OTHERS)));
        }
        int replicas = entry.find("replicas").map(each -> each.integer(1, 10_000)).orElse(1);
        return cluster ->
                new ReadyCheck(cluster, name, cluster.object(name), replicas).require(plural);
    }

    private void require(String plural) {
        Shortfall.TERMINATING.failUnless(!object.deleting(), name);
        switch (plural) {
            case "deployments", "statefulsets", "daemonsets" -> rolledOut();
            case "services" -> hasEndpoints();
            case "pods" -> Shortfall.NOT_READY.failUnless(isLive(new Pod(object)), name);
            case "nodes" -> Shortfall.NOT_READY.failUnless(nodeWorks(cluster, object.name()), name);
            case "jobs" -> Shortfall.NOT_READY.failUnless(object.conditionTrue("Complete"), name);
            default -> Shortfall.NOT_READY.failUnless(isBound(), name);
        }
    }

    private static int status(KubeObject workload, String field) {
        return workload.number(0, "status", field);
    }

    private static int wanted(KubeObject workload) {
        return workload.kind().equals("DaemonSet")
                ? status(workload, "desiredNumberScheduled")
                : Workload.replicasOf(workload);
    }

    /** Every Pod must be updated, because OnDelete or a partition may be the fault to find. */
    static boolean isRolledOut(KubeObject workload) {
        int wanted = wanted(workload);

        boolean complete =
                workload.kind().equals("DaemonSet")
                        ? status(workload, "updatedNumberScheduled") >= wanted
                                && status(workload, "numberAvailable") >= wanted
                        : status(workload, "updatedReplicas") >= wanted
                                && status(workload, "availableReplicas") >= wanted;
        boolean oldPodsRemain =
                workload.kind().equals("Deployment") && status(workload, "replicas") != wanted;
        return complete && !oldPodsRemain && workload.observedGeneration() >= workload.generation();
    }

    private void rolledOut() {
        int wanted = wanted(object);
        long live =
                livePods(Workload.selectorOf(object))
                        .filter(pod -> pod.controller() != null)
                        .count();
        Shortfall.READY_PODS.failUnless(
                live >= wanted && wanted >= replicas, name, Math.min(live, wanted));
        Shortfall.ROLLING.failUnless(isRolledOut(object), name);
        requireController(object.kind().toLowerCase(Locale.ROOT));
        if (object.kind().equals("Deployment")) {
            requireController("replicaset");
        }
    }

    private void hasEndpoints() {
        // A slice lacks the ports whose targetPort names no port of its Pods.
        List<JsonNode> endpoints =
                cluster.list(Resource.ENDPOINT_SLICES, name.namespace(), "").stream()
                        .filter(slice ->
                                slice.label("kubernetes.io/service-name").equals(name.name()))
                        .filter(slice ->
                                slice.at("ports").size() >= object.at("spec", "ports").size())
                        .flatMap(slice -> slice.at("endpoints").valueStream())
                        .filter(endpoint -> endpoint.at("/conditions/ready").asBoolean(true))
                        .toList();
        List<String> addresses =
                endpoints.stream()
                        .flatMap(endpoint -> Trees.texts(endpoint, "addresses").stream())
                        .toList();
        JsonNode selector = object.at("spec", "selector");
        long live =
                livePods(
                                selector.isEmpty()
                                        ? LabelSelector.EVERYTHING
                                        : LabelSelector.ofLabels(selector))
                        .filter(pod -> addresses.contains(pod.podIp()))
                        .count();
        Shortfall.READY_PODS.failUnless(live >= replicas, name, live);
        requireController("endpointslice");
    }

    private boolean isBound() {
        return object.text("status", "phase").equals("Bound")
                && object.present("spec", "volumeName")
                && cluster.find(new ObjectRef("pv", object.text("spec", "volumeName"), ""))
                        .filter(volume ->
                                !volume.deleting()
                                        && volume.text("spec", "claimRef", "uid")
                                                .equals(object.uid()))
                        .isPresent();
    }

    private void requireController(String controller) {
        Optional<Unmet> failure = cluster.failure(new RunningCheck("kube-controller-manager"));
        if (failure.isPresent()) {
            throw new Unmet(Shortfall.STALE.text(name), failure.get().certain);
        }
        Shortfall.STALE.failUnless(
                ExtraArgs.enablesController(cluster.observer.options().components(), controller),
                name);
    }

    private Stream<Pod> livePods(LabelSelector selector) {
        return Pod.all(cluster.list(Resource.PODS, name.namespace(), "")).stream()
                .filter(pod -> selector.matches(pod) && isLive(pod));
    }

    private boolean isLive(Pod pod) {
        return pod.ready() && !pod.deleting() && nodeWorks(cluster, pod.nodeName());
    }

    /** A Node stays Ready for almost a minute after it was stopped. */
    static boolean nodeWorks(Inspection cluster, String node) {
        return cluster.observer.once(
                "node " + node,
                () -> {
                    boolean runs =
                            cluster.pki.lines().nodeNames().contains(node)
                                    ? cluster.runs(Switches.NODES)
                                            && Launch.last(cluster.dir, Switches.NODES)
                                                    .names(cluster.pki.directory().kubeconfig(node))
                                    : cluster.pki.nodes().contains(node) && cluster.runs(node);
                    return runs
                            && cluster.find(new ObjectRef("node", node, ""))
                                    .filter(found -> new Node(found).ready())
                                    .isPresent();
                });
    }
}
