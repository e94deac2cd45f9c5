package io.jarnetes.tests.kubernetes.faults;

import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.tests.kubernetes.faults.Installation.Server;
import io.jarnetes.tests.support.Eventually;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import tools.jackson.databind.JsonNode;

/**
 * Users who change workloads, Services and volumes, one through each API server. They ignore
 * errors: whichever requests took effect, the objects' specs say what is wanted.
 */
final class Workloads {
    static final String NAMESPACE = "default";

    private static final Duration PAUSE = Duration.ofMillis(700);

    private static final String TEMPLATE =
            """
            "template": {"metadata": {"labels": {"app": "NAME"}},
              "spec": {"restartPolicy": "%s", "containers": [{"name": "app", "image": "app:0"}]}}
            """;
    private static final String REPLICAS =
            """
            "replicas": 2, "selector": {"matchLabels": {"app": "NAME"}},
            """
                    + TEMPLATE.formatted("Always");
    private static final String STORAGE =
            """
            "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}
            """;
    private static final String STATEFUL_SET =
            REPLICAS
                    + """
                    , "volumeClaimTemplates": [{"metadata": {"name": "data"}, "spec": {%s}}],
                    "persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}
                    """
                            .formatted(STORAGE);

    /** Only with indexes is the number of completions exact, also upstream. */
    private static final String JOB =
            """
            "completionMode": "Indexed", "completions": 3, "parallelism": 2,
            """
                    + TEMPLATE.formatted("Never");

    private static final String SERVICE =
            """
            "type": "NodePort", "selector": {"app": "web"}, "ports": [{"port": 80}]
            """;
    private static final String CLAIM = STORAGE + ", \"storageClassName\": \"static\"";
    private static final String VOLUME =
            """
            "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "1Gi"},
            "storageClassName": "static", "hostPath": {"path": "/NAME"}
            """;

    private final Installation cluster;
    private final Random random;

    Workloads(Installation cluster, long seed) {
        this.cluster = cluster;
        this.random = new Random(seed);
        ApiClient api = cluster.servers().getFirst().client();
        ensure(api, Resource.DEPLOYMENTS, "web", REPLICAS);
        ensure(api, Resource.DEPLOYMENTS, "shop", REPLICAS);
        ensure(api, Resource.STATEFUL_SETS, "db", STATEFUL_SET);
        Settled.await(cluster);
    }

    private static void ensure(ApiClient api, Resource resource, String name, String spec) {
        Eventually.until(
                name,
                () ->
                        api.find(resource, NAMESPACE, name).isPresent()
                                || create(api, resource, name, spec));
    }

    /** Starts the users. */
    List<Loop> change(Tally tally) {
        return cluster.servers().stream().map(server -> user(server, tally)).toList();
    }

    private Loop user(Server server, Tally tally) {
        ApiClient api = server.client().withTimeout(Duration.ofSeconds(5));
        Random own = new Random(random.nextLong());
        return new Loop(
                PAUSE,
                () -> {
                    try {
                        act(api, own);
                        tally.add("changes of workloads", 1);
                    } catch (ApiException e) {
                        if (e.code() == 400) {
                            throw e;
                        }
                    }
                });
    }

    private static void act(ApiClient api, Random random) {
        String deployment =
                Resource.DEPLOYMENTS.path(NAMESPACE, random.nextBoolean() ? "web" : "shop");
        String workload =
                random.nextBoolean() ? deployment : Resource.STATEFUL_SETS.path(NAMESPACE, "db");
        switch (random.nextInt(10)) {
            case 0, 1 -> replace(api, workload, "/spec/replicas", random.nextInt(5));
            case 2 -> {
                String image = "app:" + random.nextInt(3);
                replace(api, workload, "/spec/template/spec/containers/0/image", image);
            }
            case 3 -> toggle(api, Resource.JOBS, "job-" + random.nextInt(3), JOB);
            case 4 -> deletePod(api, random);
            case 5 -> {
                supplyVolume(api, random);
                toggle(api, Resource.PERSISTENT_VOLUME_CLAIMS, "claim-" + random.nextInt(6), CLAIM);
            }
            default -> {
                toggle(api, Resource.SERVICES, "service-" + random.nextInt(16), SERVICE);
                Allocations.checkServices(api);
            }
        }
    }

    private static void replace(ApiClient api, String path, String field, Object value) {
        JsonNode step = Json.of("op", "add", "path", field, "value", value);
        api.patch(path, ApiClient.Patch.JSON, Trees.array().add(step));
    }

    private static void toggle(ApiClient api, Resource resource, String name, String spec) {
        if (api.find(resource, NAMESPACE, name).isPresent()) {
            api.delete(resource.path(NAMESPACE, name), Json.of("propagationPolicy", "Background"));
        } else {
            create(api, resource, name, spec);
        }
    }

    private static boolean create(ApiClient api, Resource resource, String name, String spec) {
        JsonNode filled = Json.parse("{" + spec.replace("NAME", name) + "}");
        String namespace = resource.namespaced() ? NAMESPACE : "";
        api.create(resource, namespace, Json.of("metadata", Json.of("name", name), "spec", filled));
        return true;
    }

    /** Pods of Jobs are left alone, because each would count as a failure. */
    private static void deletePod(ApiClient api, Random random) {
        String all = Resource.PODS.path(NAMESPACE) + "?labelSelector=!job-name";
        List<JsonNode> pods = Trees.items(api.get(all), "items");
        if (!pods.isEmpty()) {
            String name = Trees.name(pods.get(random.nextInt(pods.size())));
            api.delete(Resource.PODS.path(NAMESPACE, name), null);
        }
    }

    /** Keeps fewer PVs than there are PVCs, so that those compete. */
    private static void supplyVolume(ApiClient api, Random random) {
        int usable = 0;
        for (JsonNode volume : Trees.items(api.get(Resource.PERSISTENT_VOLUMES.path()), "items")) {
            if (Trees.name(volume).startsWith("static-")) {
                if (Trees.text(volume, "status", "phase").equals("Released")) {
                    api.delete(Resource.PERSISTENT_VOLUMES.path("", Trees.name(volume)), null);
                } else {
                    usable++;
                }
            }
        }
        if (usable < 2) {
            create(api, Resource.PERSISTENT_VOLUMES, "static-" + random.nextInt(1 << 30), VOLUME);
        }
    }
}
