package io.jarnetes.kubemodel.parts;

import io.jarnetes.kubemodel.Trees;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Addresses that serve the same ports. */
public record EndpointSubset(JsonNode tree) {

    public List<EndpointAddress> addresses() {
        return addresses("addresses");
    }

    public List<EndpointAddress> notReadyAddresses() {
        return addresses("notReadyAddresses");
    }

    private List<EndpointAddress> addresses(String field) {
        return Trees.all(tree.path(field), EndpointAddress::new);
    }

    public List<EndpointPort> ports() {
        return Trees.all(tree.path("ports"), EndpointPort::new);
    }
}
