package io.jarnetes.status.live;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jarnetes.cluster.network.Answer;
import io.jarnetes.cluster.observe.HealthCheck;
import io.jarnetes.cluster.observe.LeaderLease;
import io.jarnetes.cluster.observe.Observer;
import io.jarnetes.cluster.spec.ComponentOptions;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.JsonText;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.status.ApiFacts;
import io.jarnetes.status.Trial;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * The writes on the way from a new Deployment in {@code default} to a ready Pod, as dry runs in the
 * name of the components that make them.
 */
record Trials(Observer observer) {

    private static final String POD = "Pods can't be created";

    private static final String NAME = "jarnetes-status";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String DEPLOYMENTS =
            "system:serviceaccount:kube-system:deployment-controller";
    private static final String REPLICA_SETS =
            "system:serviceaccount:kube-system:replicaset-controller";

    /** The longest time-out of a webhook. The API server names a hanging one only after that. */
    private static final Duration LONGEST_WEBHOOK = Duration.ofSeconds(30);

    /** What {@code kubectl create deployment} makes. */
    private static final String PLAIN =
            """
            {"containers": [{"name": "nginx", "image": "nginx"}]}
            """;

    /** Satisfies Pod Security's strictest level, and quotas that demand requests and limits. */
    private static final String RESTRICTED =
            """
            {"containers": [{"name": "nginx", "image": "nginx:1.29",
              "resources": {"limits": {"cpu": "10m", "memory": "16Mi"}},
              "securityContext": {"runAsNonRoot": true, "allowPrivilegeEscalation": false,
                "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"}}}]}
            """;

    /** A {@link Trial} whose answer may still be on its way. */
    private record Sent(String effect, boolean awaited, CompletableFuture<Answer> answer) {}

    /**
     * @param hooks whether there are webhooks or policies
     */
    ApiFacts.DryRuns run(boolean restricted, boolean hooks) {
        List<Sent> creations = creations(restricted ? RESTRICTED : PLAIN, hooks);
        List<Sent> updates = hooks && !restricted ? others() : List.of();
        ObjectNode pod = Observer.result(creations.getLast().answer()).json();
        return new ApiFacts.DryRuns(
                failed(creations), failed(updates), Trees.map(pod, "spec", "nodeSelector"));
    }

    private static List<Trial> failed(List<Sent> all) {
        List<Trial> failed = new ArrayList<>();
        for (Sent sent : all) {
            Answer answer = Observer.result(sent.answer());
            if (!answer.ok()) {
                failed.add(new Trial(sent.effect(), sent.awaited(), answer.code(), answer.text()));
            }
        }
        return failed;
    }

    private List<Sent> creations(String podSpec, boolean hooks) {
        Duration limit = hooks ? webhookLimit() : observer.limit();
        ObjectNode labels = Json.of("app", NAME);
        ObjectNode metadata = Json.of("name", NAME, "labels", labels);
        ObjectNode pod =
                Json.of("metadata", metadata, "spec", JsonText.read(podSpec.getBytes(UTF_8)));
        ObjectNode set =
                Json.of(
                        "metadata",
                        metadata,
                        "spec",
                        Json.of("selector", Json.of("matchLabels", labels), "template", pod));
        List<Sent> trials = new ArrayList<>();
        trials.add(
                new Sent(
                        "Deployments can't be created",
                        false,
                        post("", APPS + "deployments", set, limit)));
        if (observer.options().components().createsAccounts()) {
            trials.add(
                    new Sent(
                            "ReplicaSets can't be created",
                            false,
                            post(DEPLOYMENTS, APPS + "replicasets", set, limit)));
            trials.add(new Sent(POD, false, post(REPLICA_SETS, CORE + "pods", pod, limit)));
        }
        return trials;
    }

    /** The writes that only a webhook or a policy would refuse. */
    private List<Sent> others() {
        List<Sent> trials = new ArrayList<>();
        ComponentOptions components = observer.options().components();
        if (components.apiOnly()) {
            return trials;
        }
        for (String name : LeaderLease.COMPONENTS) {
            if (components.holdsLease(name)) {
                trials.add(
                        new Sent(
                                name + " can't renew its Lease",
                                true,
                                write("system:" + name, LeaderLease.PATH, name, "")));
            }
        }
        trials.add(new Sent("Pods can't be scheduled", false, bindPod(CORE + "pods")));
        trials.add(
                new Sent(
                        "controllers get no tokens",
                        false,
                        post(
                                "system:kube-controller-manager",
                                "/api/v1/namespaces/kube-system/serviceaccounts/deployment-controller/token",
                                Json.of("spec", Trees.object()),
                                webhookLimit())));
        if (components.createsAccounts()
                && observer.get(CORE + "serviceaccounts/default").code() == 404) {
            trials.add(
                    new Sent(
                            "the ServiceAccount default can't be created",
                            true,
                            post(
                                    "system:serviceaccount:kube-system:service-account-controller",
                                    CORE + "serviceaccounts",
                                    named("default"),
                                    webhookLimit())));
        }
        if (observer.options().nodes() > 0) {
            String user = "system:node:node-0";
            String effect = "nodes can't report that they are ready";
            trials.add(
                    new Sent(
                            effect,
                            !new HealthCheck(observer).unreadyNodes().isEmpty(),
                            write(user, Observer.NODES, "node-0", "/status")));
            trials.add(
                    new Sent(
                            effect,
                            false,
                            write(
                                    user,
                                    "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases",
                                    "node-0",
                                    "")));
        }
        addStatusUpdate(trials, APPS + "deployments", _ -> DEPLOYMENTS);
        addStatusUpdate(trials, APPS + "replicasets", _ -> REPLICA_SETS);
        addStatusUpdate(
                trials,
                CORE + "pods",
                pod ->
                        Trees.present(pod, "spec", "nodeName")
                                ? "system:node:" + Trees.text(pod, "spec", "nodeName")
                                : "system:kube-scheduler");
        return trials;
    }

    CompletableFuture<Answer> createPod(String collection, ObjectNode pod) {
        Trees.child(pod, "metadata").put("name", NAME).remove("namespace");
        return post(REPLICA_SETS, collection, pod, webhookLimit());
    }

    CompletableFuture<Answer> bindPod(String collection) {
        ObjectNode binding = named(NAME).set("target", Json.of("name", "node-0"));
        return post(
                "system:kube-scheduler",
                collection + "/" + NAME + "/binding",
                binding,
                webhookLimit());
    }

    /** An update can be tried only on an object that exists. */
    private void addStatusUpdate(
            List<Sent> trials, String collection, Function<ObjectNode, String> user) {
        for (ObjectNode object : observer.get(collection + "?limit=1").items()) {
            trials.add(
                    new Sent(
                            "workloads can't report that they are ready",
                            false,
                            write(user.apply(object), collection, Trees.name(object), "/status")));
        }
    }

    /** Writes an object as it is, or creates it if it is missing. */
    CompletableFuture<Answer> write(
            String user, String collection, String name, String subresource) {
        String path = collection + "/" + name;
        return observer.aside(() -> {
            Answer now = observer.getAgain(path);
            if (now.code() == 404) {
                return observer.api().dryRun(user, "POST", collection, named(name), webhookLimit());
            }
            return now.ok()
                    ? observer.api()
                            .dryRun(user, "PUT", path + subresource, now.json(), webhookLimit())
                    : now;
        });
    }

    private CompletableFuture<Answer> post(
            String user, String path, ObjectNode body, Duration limit) {
        return observer.aside(() -> observer.api().dryRun(user, "POST", path, body, limit));
    }

    private static ObjectNode named(String name) {
        return Json.of("metadata", Json.of("name", name));
    }

    private Duration webhookLimit() {
        return observer.limit().plus(LONGEST_WEBHOOK);
    }
}
