package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.EndpointSlice;
import io.jarnetes.kubemodel.objects.networking.Endpoints;
import io.jarnetes.kubemodel.syntax.IpAddress;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** Computes the EndpointSlices that mirror an Endpoints object, without I/O. */
final class Mirror {

    static final String MANAGER = "endpointslicemirroring-controller.k8s.io";

    private static final Set<String> NOT_MIRRORED =
            Set.of(Backends.TRIGGER_TIME, "kubectl.kubernetes.io/last-applied-configuration");

    private final Endpoints endpoints;
    private final int most;
    private final Map<SlicePlan.Group, List<ObjectNode>> wanted = new LinkedHashMap<>();
    private int skipped;

    /**
     * @param most the number of addresses to take from each subset, ready ones first
     */
    Mirror(Endpoints endpoints, int most) {
        this.endpoints = endpoints;
        this.most = most;
        Subsets.repacked(endpoints.subsets())
                .forEach((entries, ports) -> {
                    skipped += Math.max(0, entries.size() - most);
                    Subsets.readyFirst(entries).limit(most).forEach(entry -> add(entry, ports));
                });
    }

    /** How many addresses are beyond the limit. */
    int skipped() {
        return skipped;
    }

    SlicePlan.Changes changes(List<EndpointSlice> existing) {
        return new SlicePlan(Resource.ENDPOINTS, endpoints, most, this::describe)
                .changes(wanted, existing);
    }

    private void add(Subsets.Entry entry, Set<Backends.Port> ports) {
        byte[] ip = IpAddress.sloppy(entry.ip());
        if (ip == null) {
            return;
        }
        ObjectNode endpoint =
                Json.of(
                        "addresses",
                        List.of(IpAddress.text(ip)),
                        "conditions",
                        Json.of("ready", entry.ready()));
        for (String field : List.of("hostname", "nodeName", "targetRef")) {
            if (Trees.present(entry.address(), field)) {
                endpoint.set(field, entry.address().path(field));
            }
        }
        wanted.computeIfAbsent(
                        new SlicePlan.Group(ip.length == 4 ? "IPv4" : "IPv6", ports),
                        group -> new ArrayList<>())
                .add(endpoint);
    }

    private void describe(ObjectNode metadata) {
        ObjectNode labels = metadata.putObject("labels");
        endpoints.labels().forEach(labels::put);
        labels.put(SlicePlan.SERVICE_NAME, endpoints.name()).put(SlicePlan.MANAGED_BY, MANAGER);
        ObjectNode annotations = metadata.putObject("annotations");
        endpoints.annotations().forEach(annotations::put);
        annotations.remove(NOT_MIRRORED);
    }
}
