package io.jarnetes.controllermanager.framework;

import io.jarnetes.base.log.Log;
import io.jarnetes.base.metrics.Metrics;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.FakeCluster;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.TestObjects;
import io.jarnetes.kubeclient.informers.Informers;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ObjectNode;

/**
 * Real controllers with a fake apiserver, a clock that the test moves, and a kubelet that works
 * only when the test says so.
 */
public final class World extends FakeCluster {

    private static final List<Resource> SERVED =
            List.of(
                    Resource.PODS,
                    Resource.NODES,
                    Resource.NAMESPACES,
                    Resource.SERVICES,
                    Resource.CONFIG_MAPS,
                    Resource.SECRETS,
                    Resource.SERVICE_ACCOUNTS,
                    Resource.ENDPOINTS,
                    Resource.EVENTS,
                    Resource.RESOURCE_QUOTAS,
                    Resource.REPLICATION_CONTROLLERS,
                    Resource.PERSISTENT_VOLUMES,
                    Resource.PERSISTENT_VOLUME_CLAIMS,
                    Resource.DEPLOYMENTS,
                    Resource.REPLICA_SETS,
                    Resource.STATEFUL_SETS,
                    Resource.DAEMON_SETS,
                    Resource.CONTROLLER_REVISIONS,
                    Resource.JOBS,
                    Resource.CRON_JOBS,
                    Resource.LEASES,
                    Resource.ENDPOINT_SLICES,
                    Resource.POD_DISRUPTION_BUDGETS,
                    Resource.CLUSTER_ROLES,
                    Resource.SERVICE_CIDRS,
                    Resource.IP_ADDRESSES,
                    Resource.STORAGE_CLASSES);

    private final ApiClient client;
    private final Informers informers;
    private final ControllerContext context;
    private final List<Controller> controllers = new ArrayList<>();

    public World() {
        this(1);
    }

    public World(long seed) {
        this(seed, SETTINGS);
    }

    public World(long seed, Settings settings) {
        super(seed, SERVED);
        client = server().client();
        informers = new Informers(client, Log.none(), supervisor());
        context =
                new ControllerContext(
                        account -> client,
                        client,
                        informers,
                        settings,
                        time(),
                        time().monotonic(),
                        new Metrics(),
                        Log.none(),
                        supervisor());
    }

    public static final Settings SETTINGS =
            new Settings(
                    null, null, null, Duration.ofDays(365), null, Duration.ofSeconds(50), 12_500);

    /** A world with these values of {@link Tunable} flags, by their names. */
    public static World tuned(Map<String, Object> flags) {
        return new World(
                1,
                new Settings(
                        null,
                        null,
                        null,
                        SETTINGS.signingDuration(),
                        null,
                        SETTINGS.nodeMonitorGracePeriod(),
                        SETTINGS.terminatedPodThreshold(),
                        flags,
                        Map.of()));
    }

    /** Starts controllers, and settles. */
    public World start(Controller.Starter... starters) {
        for (Controller.Starter starter : starters) {
            controllers.add(context.start(starter));
        }
        settle();
        return this;
    }

    /** Stores an object, written as YAML in flow style, unchanged. */
    public KubeObject put(Resource resource, String yaml) {
        return store().put(resource, KubeObject.of(TestObjects.yaml(yaml)));
    }

    /** Applies YAML to an object as a merge patch. */
    public KubeObject edit(Resource resource, String name, String yaml) {
        return store().patch(
                        resource,
                        resource.namespaced() ? "ns" : "",
                        name,
                        "",
                        TestObjects.yaml(yaml),
                        false);
    }

    public KubeObject status(Resource resource, String name, String yaml) {
        return store().patch(
                        resource,
                        resource.namespaced() ? "ns" : "",
                        name,
                        "status",
                        TestObjects.yaml(yaml),
                        true);
    }

    public KubeObject get(Resource resource, String name) {
        return store().get(resource, resource.namespaced() ? "ns" : "", name);
    }

    public boolean gone(Resource resource, String name) {
        return store().find(resource, resource.namespaced() ? "ns" : "", name).isEmpty();
    }

    public void delete(Resource resource, String name) {
        delete(resource, name, "Background");
    }

    public void delete(Resource resource, String name, String policy) {
        store().delete(
                        resource,
                        resource.namespaced() ? "ns" : "",
                        name,
                        Json.of("propagationPolicy", policy));
    }

    public List<KubeObject> pods() {
        return store().list(Resource.PODS, "ns");
    }

    public List<String> names(Resource resource) {
        return store().list(resource, "").stream().map(KubeObject::name).toList();
    }

    /** All events so far, as {@code Reason: message}. */
    public List<String> events() {
        return store().list(Resource.EVENTS, "").stream()
                .map(event -> event.text("reason") + ": " + event.text("message"))
                .toList();
    }

    /**
     * Does a kubelet's whole work on one pod: assigns it to a node and makes it ready, or removes
     * it if it was deleted.
     */
    public void work(KubeObject pod) {
        if (pod.deleting()) {
            stop(pod);
        } else if (new Pod(pod).pending()) {
            run(pod);
        }
    }

    /** Does a kubelet's work on all pods that exist now. */
    public void work() {
        // Otherwise, a controller could change a pod of the list, and its change be overwritten.
        synchronized (store()) {
            pods().forEach(this::work);
        }
    }

    public void run(KubeObject pod) {
        ObjectNode tree = pod.copy();
        ObjectNode spec = tree.withObjectProperty("spec");
        if (Trees.text(spec, "nodeName").isEmpty()) {
            spec.put("nodeName", "node-0");
        }
        tree.set("status", Json.of("phase", "Running", "conditions", List.of(ready("True"))));
        store().put(Resource.PODS, KubeObject.of(tree));
    }

    /** Ends the containers of a pod. */
    public void end(KubeObject pod, String phase) {
        ObjectNode tree = pod.copy();
        tree.set("status", Json.of("phase", phase, "conditions", List.of(ready("False"))));
        store().put(Resource.PODS, KubeObject.of(tree));
    }

    private ObjectNode ready(String status) {
        return Json.of(
                "type",
                "Ready",
                "status",
                status,
                "lastTransitionTime",
                KubeObject.time(time().clock().instant()));
    }

    /**
     * A kubelet's final report on a deleted pod: its containers have ended, and the pod can be
     * removed.
     */
    private void stop(KubeObject pod) {
        if (!new Pod(pod).finished()) {
            end(pod, "Failed");
        }
        store().delete(
                        Resource.PODS,
                        pod.namespace(),
                        pod.name(),
                        Json.of("gracePeriodSeconds", 0));
    }

    @Override
    public void close() {
        controllers.forEach(Controller::close);
        informers.close();
        context.close();
        client.close();
        super.close();
    }
}
