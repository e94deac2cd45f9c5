package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Keeps the EndpointSlices of Services that have a selector. */
public final class EndpointSliceController {

    private static final String ACCOUNT = "endpointslice-controller";

    private final ApiClient client;
    private final EventRecorder events;
    private final Informer services;
    private final Informer pods;
    private final Informer nodes;
    private final Informer slices;
    private final OwnWrites writes;
    private final Keyed keyed;
    private final int most;

    private EndpointSliceController(ControllerContext context) {
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.services = context.informer(Resource.SERVICES);
        this.pods = context.informer(Resource.PODS);
        this.nodes = context.informer(Resource.NODES);
        this.slices = context.informer(Resource.ENDPOINT_SLICES);
        this.writes = new OwnWrites(slices, context.monotonic());
        this.keyed =
                new Keyed(context, "endpoint_slice", Tunable.ENDPOINT_SLICE_SYNCS, this::reconcile);
        this.most = context.settings().get(Tunable.ENDPOINTS_PER_SLICE);
        Duration batch = context.settings().get(Tunable.ENDPOINT_SLICE_BATCH);
        ServiceWatch.follow(services, pods, key -> keyed.addPaced(key, batch));
        slices.handle(
                Informer.Handler.of(slice -> {
                    if (ours(slice)) {
                        keyed.add(
                                KubeObject.key(
                                        slice.namespace(), slice.label(Slices.SERVICE_NAME)));
                    }
                }));
    }

    public static Controller start(ControllerContext context) {
        return new EndpointSliceController(context).keyed.start();
    }

    private static boolean ours(KubeObject slice) {
        return slice.label(Slices.MANAGED_BY).equals(Slices.MANAGER);
    }

    private void reconcile(String key) {
        Service service = services.get(key).map(Service::new).orElse(null);
        if (service == null) {
            writes.forget(key);
            keyed.read(key, 0);
            return;
        }
        if (!service.selectsPods() || service.deleting() || !writes.settled(key)) {
            return;
        }
        List<EndpointSlice> existing =
                slices.list(service.namespace()).stream()
                        .map(EndpointSlice::new)
                        .filter(slice -> ours(slice) && !slice.deleting())
                        .filter(slice -> slice.label(Slices.SERVICE_NAME).equals(service.name()))
                        .toList();
        List<Pod> all = Pod.all(pods.list(service.namespace()));
        keyed.read(key, all.size());
        List<Backends.Backend> placed = new ArrayList<>(Backends.of(service, all, true));
        List<Backends.Backend> lost =
                service.publishNotReadyAddresses()
                        ? List.of()
                        : placed.stream().filter(each -> nodes.get(each.node()).isEmpty()).toList();
        placed.removeAll(lost);
        Slices.Changes changes = new Slices(service, this::zone, most).reconcile(placed, existing);
        try {
            write(service, changes);
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return;
            }
            if (!e.conflict()) {
                failed(service, e.getMessage());
            }
            throw e;
        }
        if (!lost.isEmpty()) {
            String skipped = skipped(service, lost);
            failed(service, skipped);
            // Retries later: the node may appear, or its pods may be deleted.
            throw new IllegalStateException(skipped);
        }
    }

    private static String skipped(Service service, List<Backends.Backend> lost) {
        List<String> texts =
                lost.stream()
                        .map(each ->
                                "skipping Pod %s for Service %s: Node %s Not Found"
                                        .formatted(each.pod().name(), service.key(), each.node()))
                        .toList();
        return texts.size() == 1 ? texts.getFirst() : "[" + String.join(", ", texts) + "]";
    }

    private void failed(Service service, @Nullable String why) {
        events.warning(
                service,
                "FailedToUpdateEndpointSlices",
                "Error updating Endpoint Slices for Service " + service.key() + ": " + why);
    }

    private String zone(String node) {
        return nodes.get(node).map(n -> n.label("topology.kubernetes.io/zone")).orElse("");
    }

    private void write(Service service, Slices.Changes changes) {
        for (ObjectNode slice : changes.create()) {
            writes.created(
                    service.key(),
                    client.create(Resource.ENDPOINT_SLICES, service.namespace(), slice));
        }
        for (ObjectNode slice : changes.update()) {
            client.update(Resource.ENDPOINT_SLICES, slice);
        }
        for (EndpointSlice slice : changes.delete()) {
            client.deleteIfThere(Resource.ENDPOINT_SLICES.path(slice), null);
        }
    }
}
