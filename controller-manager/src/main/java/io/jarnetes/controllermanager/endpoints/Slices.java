package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import tools.jackson.databind.node.ObjectNode;

/**
 * Computes the EndpointSlices of a Service from its pods. Pods with the same ports share slices; an
 * address family without pods has one empty slice.
 */
final class Slices {

    static final String MANAGER = "endpointslice-controller.k8s.io";

    private final Service service;
    private final Function<String, String> zones;
    private final Hints hints;
    private final int most;

    /**
     * @param zones returns the zone of a node; empty where it has none
     * @param most the most endpoints in a slice
     */
    Slices(Service service, Function<String, String> zones, Hints hints, int most) {
        this.service = service;
        this.zones = zones;
        this.hints = hints;
        this.most = most;
    }

    /**
     * @param existing the slices of this Service and manager
     */
    SlicePlan.Changes reconcile(List<Backends.Backend> backends, List<EndpointSlice> existing) {
        Map<SlicePlan.Group, List<ObjectNode>> wanted = new LinkedHashMap<>();
        for (String family : Backends.families(service)) {
            List<ObjectNode> all = new ArrayList<>();
            for (Backends.Backend backend : backends) {
                if (!backend.address(family).isEmpty()) {
                    ObjectNode endpoint = endpoint(backend, family);
                    all.add(endpoint);
                    wanted.computeIfAbsent(
                                    new SlicePlan.Group(family, Set.copyOf(backend.ports())),
                                    group -> new ArrayList<>())
                            .add(endpoint);
                }
            }
            if (all.isEmpty()) {
                wanted.put(new SlicePlan.Group(family, Set.of()), List.of());
            }
            hints.add(family, all, existing);
        }
        String trigger = KubeObject.time(Backends.trigger(service, backends));
        return new SlicePlan(
                        Resource.SERVICES, service, most, metadata -> describe(metadata, trigger))
                .changes(wanted, existing);
    }

    private void describe(ObjectNode metadata, String trigger) {
        metadata.set(
                "labels",
                Backends.labels(service)
                        .put(SlicePlan.SERVICE_NAME, service.name())
                        .put(SlicePlan.MANAGED_BY, MANAGER));
        metadata.withObjectProperty("annotations").put(Backends.TRIGGER_TIME, trigger);
    }

    private ObjectNode endpoint(Backends.Backend backend, String family) {
        Pod pod = backend.pod();
        ObjectNode conditions =
                Json.of(
                        "ready",
                                service.publishNotReadyAddresses()
                                        || pod.ready() && !pod.deleting(),
                        "serving", pod.ready(),
                        "terminating", pod.deleting());
        ObjectNode endpoint =
                Json.of("addresses", List.of(backend.address(family)), "conditions", conditions);
        backend.identify(service, endpoint);
        Trees.putUnlessEmpty(endpoint, "zone", zones.apply(backend.node()));
        return endpoint;
    }
}
