package io.jarnetes.status.live;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.observe.Pages;
import io.jarnetes.cluster.observe.UpstreamTexts;
import io.jarnetes.cluster.observe.UpstreamTexts.Refuser;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.RequiredNodeAffinity;
import io.jarnetes.kubemodel.Taint;
import io.jarnetes.kubemodel.Toleration;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.simulated.RequiredObject;
import io.jarnetes.status.Backend;
import io.jarnetes.status.Backend.State;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Looks for the Pods and the workload behind one Service. */
record Backends(Observer observer, String namespace, String service) {
    private static final Comparator<Pod> CLOSENESS =
            Comparator.comparing(Pod::ready).thenComparing(pod -> !pod.bound());

    private static final List<String> KINDS =
            List.of("deployment", "statefulset", "daemonset", "replicaset");

    private record Workload(String kind, KubeObject object) {
        String name() {
            return kind + "/" + object.name();
        }

        JsonNode template() {
            return kind.equals("pod") ? object.tree() : object.at("spec", "template");
        }

        /** A StatefulSet's template is valid only with volumes for its PVCs. */
        ObjectNode newPod() {
            ObjectNode pod = (ObjectNode) template().deepCopy();
            for (JsonNode claim : Trees.items(object.spec(), "volumeClaimTemplates")) {
                Trees.children(Trees.child(pod, "spec"), "volumes")
                        .addObject()
                        .put("name", Trees.name(claim))
                        .putObject("emptyDir");
            }
            return pod;
        }

        boolean scaledToZero() {
            return object.number(1, "spec", "replicas") == 0;
        }
    }

    Answer definition() {
        return observer.get(core("services/" + service));
    }

    Answer slices() {
        return observer.get(
                slicesPath() + "?labelSelector=kubernetes.io%2Fservice-name%3D" + service);
    }

    Backend find() {
        JsonNode labels = Trees.at(definition().json(), "spec", "selector");
        LabelSelector selector =
                labels.isEmpty() ? LabelSelector.NOTHING : LabelSelector.ofLabels(labels);
        List<Answer> needed = new ArrayList<>(List.of(definition()));
        List<Pod> best = new ArrayList<>();
        if (!labels.isEmpty()) {
            needed.add(findPod(selector, best));
        }
        List<Workload> workloads = new ArrayList<>();
        for (String kind : KINDS) {
            needed.add(observer.get(apps(kind)));
            needed.getLast().items().stream()
                    .map(KubeObject::of)
                    .filter(each ->
                            !each.deleting()
                                    && (!kind.equals("replicaset") || each.controller() == null))
                    .forEach(each -> workloads.add(new Workload(kind, each)));
        }
        // An unreadable list must not look like an uninstalled program.
        return needed.stream()
                .filter(answer -> !answer.ok())
                .findFirst()
                .map(failed -> stuck("", "a list has failed: " + failed.text()))
                .orElseGet(() -> among(workloads, selector, best.stream().findFirst()));
    }

    /** What the Pod that is closest to serving waits for. */
    List<RequiredObject> missingObjects() {
        List<Pod> best = new ArrayList<>();
        findPod(LabelSelector.ofLabels(Trees.at(definition().json(), "spec", "selector")), best);
        return best.isEmpty() ? List.of() : missingObjects(best.getFirst());
    }

    private List<RequiredObject> missingObjects(Pod pod) {
        // A volume may name anything, also what is illegal in a URL.
        return RequiredObject.of(pod).stream()
                .filter(each -> each.name().matches("[a-z0-9][a-z0-9.-]*"))
                .filter(each ->
                        observer.get(core(each.resource() + "/" + each.name())).code() == 404)
                .toList();
    }

    /** Leaves the selected Pod that is closest to serving in {@code best}. */
    private Answer findPod(LabelSelector selector, List<Pod> best) {
        String path =
                core("pods?labelSelector=")
                        + URLEncoder.encode(selector.toString(), StandardCharsets.UTF_8);
        return new Pages(observer::getAgain, Pages.USUAL_SIZE)
                .forEach(
                        path,
                        tree -> {
                            Pod pod = new Pod(KubeObject.of(tree));
                            if (pod.active()
                                    && (best.isEmpty()
                                            || CLOSENESS.compare(pod, best.getFirst()) > 0)) {
                                best.clear();
                                best.add(pod);
                            }
                        });
    }

    private Backend among(List<Workload> workloads, LabelSelector selector, Optional<Pod> best) {
        return workloads.stream()
                .filter(each -> selector.matches(Trees.map(each.template(), "metadata", "labels")))
                .min(Comparator.comparing(Workload::scaledToZero))
                .or(() -> best.map(pod -> new Workload("pod", pod)))
                .map(each ->
                        best.isEmpty() || each.scaledToZero()
                                ? withoutPods(each)
                                : withPod(each, best.get()))
                .orElseGet(() -> unselected(workloads));
    }

    /** A workload with the Service's name or labels is probably the one that it should select. */
    private Backend unselected(List<Workload> workloads) {
        Map<String, String> labels = Trees.map(definition().json(), "metadata", "labels");
        return workloads.stream()
                .filter(each ->
                        each.object().name().equals(service)
                                || (!labels.isEmpty() && labels.equals(each.object().labels())))
                .findFirst()
                .map(each -> stuck(each.name(), "the Service's selector doesn't match its Pods"))
                .orElseGet(() -> new Backend("", State.NO_WORKLOAD, "", false, Map.of()));
    }

    private Backend withoutPods(Workload workload) {
        Answer creation =
                Observer.result(new Trials(observer).createPod(core("pods"), workload.newPod()));
        if (!creation.ok() && !isBlocked(creation)) {
            return stuck(
                    workload.name(),
                    "its Pods are refused: " + UpstreamTexts.refusal(creation.text()).text());
        }
        var nodes = nodes((creation.ok() ? creation.json() : workload.template()).path("spec"));
        boolean blocked =
                isBlocked(creation)
                        || blocksScaling(workload)
                        || blocksScheduling(nodes)
                        || blocksEndpoints();
        return new Backend(
                workload.name(),
                workload.scaledToZero() ? State.SCALED_TO_ZERO : State.NO_PODS,
                "",
                blocked,
                nodes);
    }

    private Backend withPod(Workload workload, Pod pod) {
        if (pod.ready()) {
            return new Backend(workload.name(), State.READY, "", blocksEndpoints(), Map.of());
        }
        List<RequiredObject> missing = pod.bound() ? missingObjects(pod) : List.of();
        if (!missing.isEmpty()) {
            String detail =
                    missing.stream()
                            .map(each -> "the " + each.kind() + " " + each.name())
                            .collect(Collectors.joining(" and ", "its Pod waits for ", ""));
            boolean simulated =
                    observer.nodes().stream()
                            .anyMatch(node ->
                                    node.name().equals(pod.nodeName())
                                            && node.labels().containsKey("jarnetes.io/simulated"));
            return new Backend(
                    workload.name(),
                    simulated ? State.LACKS_OBJECTS : State.STUCK,
                    detail,
                    false,
                    Map.of());
        }
        if (pod.bound()) {
            List<String> reasons =
                    pod.status().findValues("waiting").stream()
                            .map(each -> ": " + Trees.text(each, "reason"))
                            .toList();
            return stuck(
                    workload.name(),
                    "its Pod on "
                            + pod.nodeName()
                            + " isn't ready"
                            + (reasons.isEmpty() ? "" : reasons.getFirst()));
        }
        var nodes = nodes(pod.spec());
        return new Backend(
                workload.name(),
                State.UNSCHEDULED,
                pod.condition("PodScheduled").message(),
                blocksScheduling(nodes) || blocksEndpoints(),
                nodes);
    }

    private static Backend stuck(String workload, String detail) {
        return new Backend(workload, State.STUCK, detail, false, Map.of());
    }

    private Map<String, List<Taint>> nodes(JsonNode podSpec) {
        List<Toleration> tolerations = Toleration.allOf(podSpec.path("tolerations"));
        RequiredNodeAffinity affinity = RequiredNodeAffinity.of(podSpec);
        Map<String, List<Taint>> nodes = new LinkedHashMap<>();
        for (Node node : observer.nodes()) {
            var state = LiveApi.state(node);
            List<Taint> taints =
                    state.obstacles().stream()
                            .filter(each -> !Toleration.anyTolerates(tolerations, each))
                            .toList();
            // The control plane's own taint isn't ours to remove.
            boolean reserved =
                    state.controlPlane() && !taints.stream().allMatch(Backend.CORDON::equals);
            if (node.ready() && !reserved && affinity.matches(node.name(), node.labels())) {
                nodes.put(node.name(), taints);
            }
        }
        return nodes;
    }

    private boolean blocksScaling(Workload workload) {
        return (workload.scaledToZero()
                        && blocks(apps(workload.kind()), workload.object().name() + "/scale"))
                || (workload.kind().equals("deployment")
                        && blocksFirst(apps("replicaset"), observer.get(apps("replicaset"))));
    }

    private boolean blocksScheduling(Map<String, List<Taint>> nodes) {
        return nodes.keySet().stream().limit(1).anyMatch(name -> blocks(Observer.NODES, name))
                || isBlocked(Observer.result(new Trials(observer).bindPod(core("pods"))));
    }

    private boolean blocksEndpoints() {
        return blocksFirst(slicesPath(), slices())
                || blocks(core("endpoints"), service)
                || blocks(LeaderLease.PATH, "kube-controller-manager");
    }

    private boolean blocksFirst(String collection, Answer list) {
        List<ObjectNode> items = list.items();
        return !items.isEmpty() && blocks(collection, Trees.name(items.getFirst()));
    }

    private boolean blocks(String collection, String name) {
        return isBlocked(Observer.result(new Trials(observer).write("", collection, name, "")));
    }

    private static boolean isBlocked(Answer answer) {
        return !answer.ok() && UpstreamTexts.refusal(answer.text()).by() == Refuser.BROKEN_WEBHOOK;
    }

    private String core(String rest) {
        return "/api/v1/namespaces/" + namespace + "/" + rest;
    }

    private String apps(String kind) {
        return "/apis/apps/v1/namespaces/" + namespace + "/" + kind + "s";
    }

    private String slicesPath() {
        return "/apis/discovery.k8s.io/v1/namespaces/" + namespace + "/endpointslices";
    }
}
