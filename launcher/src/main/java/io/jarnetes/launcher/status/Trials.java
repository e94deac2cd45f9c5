package io.jarnetes.launcher.status;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.launcher.ComponentOptions;
import io.jarnetes.launcher.network.Answer;
import io.jarnetes.launcher.network.ApiProbe;
import io.jarnetes.launcher.observe.HealthCheck;
import io.jarnetes.launcher.observe.LeaderLease;
import io.jarnetes.launcher.observe.Survey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ObjectNode;

/**
 * The writes on the way from a new Deployment in {@code default} to a ready Pod, as dry runs in the
 * name of the components that make them.
 */
record Trials(Evidence seen) {

    static final String POD = "Pods can't be created";

    private static final String NAME = "jarnetes-status";
    private static final String CORE = "/api/v1/namespaces/default/";
    private static final String APPS = "/apis/apps/v1/namespaces/default/";
    private static final String DEPLOYMENTS =
            "system:serviceaccount:kube-system:deployment-controller";
    private static final String REPLICA_SETS =
            "system:serviceaccount:kube-system:replicaset-controller";

    /** Upstream's words for the refusals that have a rule's status code, but come from no rule. */
    private static final Pattern FAILURE =
            Pattern.compile(
                    "cannot \\w+ resource|looking up service account|failed calling webhook");

    /** The longest time-out of a webhook. The API server names a hanging one only after that. */
    private static final Duration LONGEST_WEBHOOK = Duration.ofSeconds(30);

    /** What {@code kubectl create deployment} makes. */
    static final String PLAIN =
            """
            {"containers": [{"name": "nginx", "image": "nginx"}]}
            """;

    /** Satisfies Pod Security's strictest level, and quotas that demand requests and limits. */
    static final String RESTRICTED =
            """
            {"containers": [{"name": "nginx", "image": "nginx:1.29",
              "resources": {"limits": {"cpu": "10m", "memory": "16Mi"}},
              "securityContext": {"runAsNonRoot": true, "allowPrivilegeEscalation": false,
                "capabilities": {"drop": ["ALL"]}, "seccompProfile": {"type": "RuntimeDefault"}}}]}
            """;

    /**
     * @param effect what a refusal means
     * @param awaited whether a start waits for this write
     */
    record Trial(String effect, boolean awaited, CompletableFuture<Answer> answer) {

        boolean lacksNamespace() {
            return answer.join().text().contains("namespaces \"default\" not found");
        }

        /**
         * Whether admission has judged the object and said no, as opposed to a failure of a
         * webhook, of authorization, or of a controller.
         */
        boolean deniedByRule() {
            Answer got = answer.join();
            // A webhook may deny a request with any code.
            return got.text().contains(" denied ")
                    || (List.of(400, 403, 422).contains(got.code())
                            && !FAILURE.matcher(got.text()).find());
        }

        /** NotFound and Conflict count as passed if they are only about the object itself. */
        boolean passed() {
            Answer got = answer.join();
            return got.ok()
                    || ((got.code() == 404 || got.code() == 409)
                            && !got.text().contains(" denied ")
                            && !lacksNamespace());
        }
    }

    /**
     * @param hooks whether there are webhooks or policies
     */
    List<Trial> creations(String podSpec, boolean hooks) {
        Duration limit = hooks ? webhookLimit() : seen.survey().limit();
        ObjectNode labels = Json.of("app", NAME);
        ObjectNode metadata = Json.of("name", NAME, "labels", labels);
        ObjectNode pod = Json.of("metadata", metadata, "spec", Json.parse(podSpec));
        ObjectNode set =
                Json.of(
                        "metadata",
                        metadata,
                        "spec",
                        Json.of("selector", Json.of("matchLabels", labels), "template", pod));
        List<Trial> trials = new ArrayList<>();
        trials.add(
                new Trial(
                        "Deployments can't be created",
                        false,
                        post("", APPS + "deployments", set, limit)));
        if (seen.survey().options().components().createsAccounts()) {
            trials.add(
                    new Trial(
                            "ReplicaSets can't be created",
                            false,
                            post(DEPLOYMENTS, APPS + "replicasets", set, limit)));
            trials.add(new Trial(POD, false, post(REPLICA_SETS, CORE + "pods", pod, limit)));
        }
        return trials;
    }

    /** The writes that only a webhook or a policy would refuse. */
    List<Trial> others() {
        List<Trial> trials = new ArrayList<>();
        ComponentOptions components = seen.survey().options().components();
        if (components.apiOnly()) {
            return trials;
        }
        for (String name : LeaderLease.COMPONENTS) {
            if (components.holdsLease(name)) {
                trials.add(
                        new Trial(
                                name + " can't renew its Lease",
                                true,
                                write("system:" + name, LeaderLease.PATH, name, "")));
            }
        }
        ObjectNode binding = named(NAME).set("target", Json.of("name", "node-0"));
        trials.add(
                new Trial(
                        "Pods can't be scheduled",
                        false,
                        post(
                                "system:kube-scheduler",
                                CORE + "pods/" + NAME + "/binding",
                                binding,
                                webhookLimit())));
        trials.add(
                new Trial(
                        "controllers get no tokens",
                        false,
                        post(
                                "system:kube-controller-manager",
                                "/api/v1/namespaces/kube-system/serviceaccounts/deployment-controller/token",
                                Json.of("spec", Trees.object()),
                                webhookLimit())));
        if (components.createsAccounts()
                && seen.survey().get(CORE + "serviceaccounts/default").code() == 404) {
            trials.add(
                    new Trial(
                            "the ServiceAccount default can't be created",
                            true,
                            post(
                                    "system:serviceaccount:kube-system:service-account-controller",
                                    CORE + "serviceaccounts",
                                    named("default"),
                                    webhookLimit())));
        }
        if (seen.survey().options().nodes() > 0) {
            String user = "system:node:node-0";
            String effect = "nodes can't report that they are ready";
            trials.add(
                    new Trial(
                            effect,
                            !seen.healthy(HealthCheck.NODES),
                            write(user, Survey.NODES, "node-0", "/status")));
            trials.add(
                    new Trial(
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

    /** An update can be tried only on an object that exists. */
    private void addStatusUpdate(
            List<Trial> trials, String collection, Function<ObjectNode, String> user) {
        for (ObjectNode object : seen.survey().get(collection + "?limit=1").items()) {
            trials.add(
                    new Trial(
                            "workloads can't report that they are ready",
                            false,
                            write(user.apply(object), collection, Trees.name(object), "/status")));
        }
    }

    /** Writes an object as it is, or creates it if it is missing. */
    private CompletableFuture<Answer> write(
            String user, String collection, String name, String subresource) {
        String path = collection + "/" + name;
        return Survey.aside(() -> {
            Answer now = seen.survey().getAgain(path);
            if (now.code() == 404) {
                return api().dryRun(user, "POST", collection, named(name), webhookLimit());
            }
            return now.ok()
                    ? api().dryRun(user, "PUT", path + subresource, now.json(), webhookLimit())
                    : now;
        });
    }

    private CompletableFuture<Answer> post(
            String user, String path, ObjectNode body, Duration limit) {
        return Survey.aside(() -> api().dryRun(user, "POST", path, body, limit));
    }

    private static ObjectNode named(String name) {
        return Json.of("metadata", Json.of("name", name));
    }

    private Duration webhookLimit() {
        return seen.survey().limit().plus(LONGEST_WEBHOOK);
    }

    private ApiProbe api() {
        return seen.survey().api().orElseThrow();
    }
}
