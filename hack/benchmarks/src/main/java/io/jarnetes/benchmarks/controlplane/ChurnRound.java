package io.jarnetes.benchmarks.controlplane;

import io.jarnetes.benchmarks.apiserver.ApiSession;
import java.io.IOException;
import java.util.function.Predicate;

/** One student's exercise: it creates objects under a new name, uses them, and deletes them all. */
final class ChurnRound {
    private static final long POLL_MILLIS = 500;
    private static final String DEFINITIONS =
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";

    // In these objects, $ stands for the round's name.
    private static final String DEFINITION =
            """
            {"metadata": {"name": "$s.$.example.com"}, "spec": {"group": "$.example.com",
             "scope": "Namespaced", "names": {"plural": "$s", "kind": "K$"},
             "versions": [{"name": "v1", "served": true, "storage": true, "schema":
              {"openAPIV3Schema": {"type": "object", "properties": {"size": {"type": "string",
               "pattern": "^$", "x-kubernetes-validations": [{"rule": "self == '$'"}]}}}}}]}}
            """;
    private static final String CUSTOM =
            """
            {"apiVersion": "$.example.com/v1", "kind": "K$", "metadata": {"name": "$"}, "size": "$"}
            """;
    private static final String DEPLOYMENT =
            """
            {"metadata": {"name": "$"}, "spec": {"replicas": 2,
             "selector": {"matchLabels": {"$": "web"}}, "template": {
              "metadata": {"labels": {"$": "web"}},
              "spec": {"containers": [{"name": "c", "image": "$:1"}]}}}}
            """;
    private static final String ROLLOUT =
            """
            {"spec": {"template": {"spec": {"containers": [{"name": "c", "image": "$:2"}]}}}}
            """;
    private static final String STATEFUL_SET =
            """
            {"metadata": {"name": "$"}, "spec": {"selector": {"matchLabels": {"$": "db"}},
             "template": {"metadata": {"labels": {"$": "db"}},
              "spec": {"containers": [{"name": "c", "image": "$:1"}]}},
             "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {
              "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Mi"}}}}]}}
            """;
    private static final String JOB =
            """
            {"metadata": {"name": "$"}, "spec": {"template": {"spec": {"restartPolicy": "Never",
             "containers": [{"name": "c", "image": "$:1"}]}}}}
            """;
    private static final String SERVICE =
            """
            {"metadata": {"name": "$"},
             "spec": {"type": "NodePort", "selector": {"$": "web"}, "ports": [{"port": 80}]}}
            """;
    private static final String BUDGET =
            """
            {"metadata": {"name": "$"},
             "spec": {"minAvailable": 1, "selector": {"matchLabels": {"$": "web"}}}}
            """;
    private static final String QUOTA =
            """
            {"metadata": {"name": "$"}, "spec": {"hard": {"services": "5"}}}
            """;
    private static final String BINDING =
            """
            {"metadata": {"name": "$"}, "subjects": [{"kind": "User", "name": "$"}],
             "roleRef": {"kind": "ClusterRole", "name": "edit"}}
            """;

    private final Cluster cluster;
    private final ApiSession api;
    private final String name;
    private final String namespace;

    ChurnRound(Cluster cluster, ApiSession api, int number) {
        this.cluster = cluster;
        this.api = api;
        this.name = "r" + number;
        this.namespace = "/api/v1/namespaces/" + name;
    }

    void run() throws IOException, InterruptedException {
        create("/api/v1/namespaces", "{\"metadata\": {\"name\": \"$\"}}");
        create(DEFINITIONS, DEFINITION);
        await(namespace + "/serviceaccounts/default", reply -> reply.status() == 200);
        api.watch(namespace + "/pods?watch=true&labelSelector=" + name);
        api.watch("/api/v1/services?watch=true&fieldSelector=metadata.name%3D" + name);
        workloads();
        String customs = in(name + ".example.com", name + "s");
        await(customs, reply -> reply.status() == 200);
        api.watch(customs + "?watch=true");
        create(customs, CUSTOM);

        String definition = DEFINITIONS + "/" + name + "s." + name + ".example.com";
        api.require("DELETE", definition, "");
        await(definition, reply -> reply.status() == 404);
        api.require("DELETE", namespace, "");
        await(namespace, reply -> reply.status() == 404);
    }

    private void workloads() throws IOException, InterruptedException {
        create(in("apps", "deployments"), DEPLOYMENT);
        create(in("apps", "statefulsets"), STATEFUL_SET);
        create(in("batch", "jobs"), JOB);
        create(namespace + "/services", SERVICE);
        create(in("policy", "poddisruptionbudgets"), BUDGET);
        create(namespace + "/resourcequotas", QUOTA);
        create(in("rbac.authorization.k8s.io", "rolebindings"), BINDING);
        String deployment = in("apps", "deployments") + "/" + name;
        awaitText(deployment, "\"readyReplicas\":2");
        api.require("PATCH", deployment, ROLLOUT.replace("$", name));
        awaitText(deployment, "\"observedGeneration\":2,\"replicas\":2,\"updatedReplicas\":2");
        awaitText(in("apps", "statefulsets") + "/" + name, "\"readyReplicas\":1");
        awaitText(in("batch", "jobs") + "/" + name, "\"succeeded\":1");
    }

    private String in(String group, String resource) {
        return "/apis/" + group + "/v1/namespaces/" + name + "/" + resource;
    }

    private void create(String collection, String object) throws IOException {
        api.require("POST", collection, object.replace("$", name));
    }

    private void awaitText(String path, String text) throws IOException, InterruptedException {
        await(path, reply -> reply.body().contains(text));
    }

    private void await(String path, Predicate<ApiSession.Reply> done)
            throws IOException, InterruptedException {
        cluster.await(path, POLL_MILLIS, () -> done.test(api.call("GET", path, "")));
    }
}
