package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.Endpoints;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the Endpoints of Services that have a selector. */
public final class EndpointsController {

    private static final String ACCOUNT = "endpoint-controller";

    private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";

    private static final String OVER_CAPACITY = "endpoints.kubernetes.io/over-capacity";

    /** The key for finding our Endpoints whose Service was deleted before the start. */
    private static final String LEFTOVERS = "leftovers";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer services;
    private final Informer pods;
    private final Informer endpoints;
    private final Keyed keyed;

    /** Endpoints to delete unless their Service exists. Others may be waiting for their Service. */
    private final Set<String> abandoned = ConcurrentHashMap.newKeySet();

    private EndpointsController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.services = context.informer(Resource.SERVICES);
        this.pods = context.informer(Resource.PODS);
        this.endpoints = context.informer(Resource.ENDPOINTS);
        this.keyed =
                new Keyed(context, "endpoint", Tunable.ENDPOINTS_SYNCS, this::reconcile)
                        .watch(endpoints);
        Duration batch = context.settings().get(Tunable.ENDPOINTS_BATCH);
        ServiceWatch.follow(services, pods, key -> keyed.addPaced(key, batch));
        services.handle(new DeletedServices());
        keyed.add(LEFTOVERS);
    }

    public static Controller start(ControllerContext context) {
        return new EndpointsController(context).keyed.start();
    }

    private void reconcile(String key) {
        if (key.equals(LEFTOVERS)) {
            endpoints.list().stream()
                    .filter(each -> each.label(MANAGED_BY).equals(ACCOUNT))
                    .forEach(this::abandon);
            return;
        }
        boolean unwanted = abandoned.remove(key);
        Service service = services.get(key).map(Service::new).orElse(null);
        Endpoints there = endpoints.get(key).map(Endpoints::new).orElse(null);
        if (service == null) {
            keyed.read(key, 0);
            if (unwanted) {
                delete(key);
            }
            return;
        }
        if (service.selectsPods()) {
            write(service, there);
        }
    }

    private void write(Service service, @Nullable Endpoints there) {
        boolean publish = service.publishNotReadyAddresses();
        List<Pod> all = Pod.all(pods.list(service.namespace()));
        keyed.read(service.key(), all.size());
        List<Backends.Backend> backends = Backends.of(service, all, publish);
        Subsets subsets = Subsets.of(service, backends);
        ObjectNode labels = Backends.labels(service).put(MANAGED_BY, ACCOUNT);
        if (there != null
                && sameSubsets(there, subsets.tree())
                && Trees.map(labels).equals(there.labels())
                && subsets.truncated() == there.annotations().containsKey(OVER_CAPACITY)) {
            return;
        }
        ObjectNode tree = there == null ? fresh(service) : there.copy();
        ObjectNode metadata = tree.withObjectProperty("metadata");
        metadata.set("labels", labels);
        ObjectNode annotations = metadata.withObjectProperty("annotations");
        annotations.put(
                Backends.TRIGGER_TIME, KubeObject.time(Backends.trigger(service, backends)));
        annotations.remove(OVER_CAPACITY);
        if (subsets.truncated()) {
            annotations.put(OVER_CAPACITY, "truncated");
        }
        tree.set("subsets", subsets.tree());
        store(KubeObject.of(tree), there == null);
    }

    private void store(KubeObject object, boolean create) {
        try {
            if (create) {
                client.create(Resource.ENDPOINTS, object.namespace(), object.tree());
            } else {
                client.update(Resource.ENDPOINTS, object.tree());
            }
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return;
            }
            // These two only mean that the informer is behind.
            if (!e.conflict() && !e.alreadyExists()) {
                String what = create ? "create endpoint for service" : "update endpoint";
                events.warning(
                        object,
                        create ? "FailedToCreateEndpoint" : "FailedToUpdateEndpoint",
                        "Failed to %s %s: %s".formatted(what, object.key(), e.getMessage()));
            }
            throw e;
        }
    }

    private static boolean sameSubsets(Endpoints there, ArrayNode subsets) {
        return subsets.isEmpty()
                ? there.subsetTrees().isEmpty()
                : Trees.same(subsets, there.subsetTrees());
    }

    private static ObjectNode fresh(Service service) {
        ObjectNode metadata = Json.of("name", service.name(), "namespace", service.namespace());
        return Json.of("apiVersion", "v1", "kind", "Endpoints", "metadata", metadata);
    }

    private void delete(String key) {
        String[] parts = key.split("/", 2);
        try {
            client.deleteIfThere(Resource.ENDPOINTS.path(parts[0], parts[1]), null);
        } catch (ApiException e) {
            abandoned.add(key);
            throw e;
        }
    }

    private void abandon(KubeObject object) {
        abandoned.add(object.key());
        keyed.add(object.key());
    }

    private final class DeletedServices implements Informer.Handler {
        @Override
        public void added(KubeObject service) {}

        @Override
        public void updated(KubeObject before, KubeObject after) {}

        @Override
        public void deleted(KubeObject service) {
            abandon(service);
        }
    }
}
