package io.jarnetes.status.live;

import io.jarnetes.apiserver.server.capacity.Shortage;
import io.jarnetes.apiserver.server.routes.HealthPaths;
import io.jarnetes.cluster.directory.Policy;
import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.network.ApiProbe;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Lease;
import io.jarnetes.kubemodel.objects.Node;
import io.jarnetes.kubemodel.simulated.RequiredObject;
import io.jarnetes.status.ApiFacts;
import io.jarnetes.status.Backend;
import io.jarnetes.status.ObjectName;
import io.jarnetes.status.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Asks the API server. */
record LiveApi(Observer observer, Policy policy) implements ApiFacts {
    private static final String API_SERVICES =
            "/apis/apiregistration.k8s.io/v1/apiservices?labelSelector=%21kube-aggregator.kubernetes.io%2Fautomanaged";
    private static final String UNSCHEDULED =
            "/api/v1/pods?limit=20&fieldSelector=spec.nodeName%3D";
    static final List<String> PATHS =
            List.of(HealthPaths.DAMAGE, API_SERVICES, UNSCHEDULED, HeldNamespaces.PATH);

    @Override
    public boolean answers() {
        return Observer.result(observer.nodeList()).code() != 0;
    }

    @Override
    public boolean readsSecrets() {
        return observer.get(ApiProbe.READS_SECRETS).ok();
    }

    @Override
    public List<Unreadable> unreadable() {
        return unreadable(observer.get(HealthPaths.DAMAGE).json());
    }

    private static List<Unreadable> unreadable(JsonNode report) {

        List<Unreadable> all = new ArrayList<>();
        for (JsonNode each : Trees.items(report, "values")) {
            boolean undecodable = Trees.text(each, "problem").equals("undecodable");
            all.add(
                    new Unreadable(
                            Trees.text(each, "key"), undecodable, Trees.text(each, "detail")));
        }
        return all;
    }

    @Override
    public List<DamagedRole> damagedRoles() {
        List<DamagedRole> all = new ArrayList<>();
        for (JsonNode each : Trees.items(observer.get(HealthPaths.DAMAGE).json(), "rbac")) {
            all.add(
                    new DamagedRole(
                            Trees.text(each, "kind"),
                            Trees.text(each, "name"),
                            Trees.flag(each, "missing"),
                            Trees.flag(each, "protected")));
        }
        return all;
    }

    @Override
    public List<String> missingRoles() {
        return Trees.texts(observer.get(HealthPaths.DAMAGE).json(), "missingRoles");
    }

    @Override
    public List<HeldNamespace> heldNamespaces() {
        return HeldNamespaces.find(path -> observer.get(path).items(), Instant.now());
    }

    @Override
    public Optional<Shortage> memoryShortage() {
        return observer.get(HealthPaths.DAMAGE).json().optional("memory").map(Shortage::of);
    }

    @Override
    public List<DeadApi> deadApis() {
        List<DeadApi> all = new ArrayList<>();
        for (ObjectNode api : observer.get(API_SERVICES).items()) {
            var available = KubeObject.of(api).condition("Available");
            String path =
                    "/apis/"
                            + Trees.text(api, "spec", "group")
                            + "/"
                            + Trees.text(api, "spec", "version");
            // The simulated metrics answer for a metrics-server that doesn't.
            if (available.status().equals("False") && !observer.get(path).ok()) {
                String service = Trees.text(api, "spec", "service", "name");
                String namespace = Trees.text(api, "spec", "service", "namespace");
                var obstacle = new Webhooks(observer, policy).checkService(namespace, service);
                all.add(
                        new DeadApi(
                                Trees.name(api),
                                namespace + "/" + service,
                                obstacle,
                                available.message()));
            }
        }
        return all;
    }

    @Override
    public Map<String, NodeState> nodes() {
        Map<String, NodeState> all = new LinkedHashMap<>();
        for (Node node : observer.nodes()) {
            all.put(node.name(), state(node));
        }
        return all;
    }

    static NodeState state(Node node) {
        boolean ours = node.labels().containsKey("node-role.kubernetes.io/control-plane");
        return new NodeState(node.ready(), node.unschedulable(), ours, node.taints());
    }

    @Override
    public List<String> nodesWith(Map<String, String> labels) {
        return observer.nodes().stream()
                .filter(node -> node.labels().entrySet().containsAll(labels.entrySet()))
                .map(Node::name)
                .toList();
    }

    @Override
    public List<String> unreadyNodes() {
        return new HealthCheck(observer).unreadyNodes();
    }

    @Override
    public List<String> pendingReasons() {
        return observer.get(UNSCHEDULED).items().stream()
                .map(pod -> KubeObject.of(pod).condition("PodScheduled").message())
                .distinct()
                .toList();
    }

    @Override
    public Optional<Holder> otherHolder(String component) {
        Lease lease = LeaderLease.of(observer.get(LeaderLease.path(component)));
        return lease.holder().isEmpty() || lease.holder().equals(observer.identity())
                ? Optional.empty()
                : Optional.of(new Holder(lease.holder(), lease.durationSeconds()));
    }

    @Override
    public boolean needsLease(String component) {
        return observer.options().components().holdsLease(component);
    }

    @Override
    public Optional<Rejection> rejection(String component) {
        return observer.givenFile(component, "kubeconfig")
                .map(file -> {
                    Answer answer = observer.getAs(file, LeaderLease.path(component));
                    return new Rejection(file, answer.code(), answer.text());
                })
                .filter(answer -> answer.code() == 401 || answer.code() == 403);
    }

    @Override
    public List<Webhook> webhooks() {
        return observer.once("webhooks", new Webhooks(observer, policy)::all);
    }

    @Override
    public boolean isSimulated(String service) {
        Webhooks live = new Webhooks(observer, policy);
        return webhooks().stream()
                .filter(each -> each.target().equals(service))
                .anyMatch(
                        each -> live.simulated(each.kind(), each.owner(), each.name()).isPresent());
    }

    @Override
    public List<Webhook> conversionWebhooks() {
        return new Webhooks(observer, policy).ofCrds();
    }

    @Override
    public Backend backend(String service) {
        String[] names = service.split("/", 2);
        return observer.once(
                "backend " + service, new Backends(observer, names[0], names[1])::find);
    }

    @Override
    public List<RequiredObject> missingObjects(String service) {
        String[] names = service.split("/", 2);
        return new Backends(observer, names[0], names[1]).missingObjects();
    }

    @Override
    public boolean ownsObjects(ObjectName object) {
        return new Owners(observer).include(object);
    }

    @Override
    public DryRuns dryRuns(boolean restricted) {
        boolean hooks =
                Webhooks.PATHS.stream().anyMatch(path -> !observer.get(path).items().isEmpty());
        return new Trials(observer).run(restricted, hooks);
    }
}
