package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What ResourceClaims use of a quota: the most devices of each class that they may get. */
final class DeviceUsage extends QuotaUsage {

    static final String CLAIMS = "resourceclaims.resource.k8s.io";

    /** With a class after it, the name by which a container requests devices of that class. */
    static final String AS_RESOURCE = "deviceclass.resource.kubernetes.io/";

    private static final String OF_CLASS = ".deviceclass.resource.k8s.io/devices";

    /** No claim is given more devices, so a request for all of them counts as this many. */
    private static final long ALL_DEVICES = 32;

    DeviceUsage() {
        super(CLAIMS);
    }

    @Override
    boolean counts(String limit) {
        return super.counts(limit) || limit.endsWith(OF_CLASS);
    }

    @Override
    public Map<String, Quantity> of(ObjectNode claim) {
        Map<String, Quantity> used = super.of(claim);
        for (JsonNode request : Trees.items(claim, "spec", "devices", "requests")) {
            Map<String, Quantity> most = new TreeMap<>();
            request.path("firstAvailable").forEach(each -> PodResources.raise(most, devices(each)));
            PodResources.add(used, most.isEmpty() ? devices(request.path("exactly")) : most);
        }
        return used;
    }

    private static Map<String, Quantity> devices(JsonNode request) {
        boolean all = Trees.text(request, "allocationMode").equals("All");
        long count = all ? ALL_DEVICES : Trees.number(request, 0, "count");
        return Map.of(Trees.text(request, "deviceClassName") + OF_CLASS, Quantity.of(count));
    }
}
