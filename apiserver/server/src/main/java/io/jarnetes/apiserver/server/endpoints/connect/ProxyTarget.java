package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.server.errors.ApiException;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.text.GoQuote;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The target of a request to {@code .../proxy}. In the path, its name may have a scheme in front
 * and a port at the end.
 *
 * @param id the whole text from the path
 * @param port a number or a port's name; empty for the only one
 */
record ProxyTarget(String id, String name, String port) {

    /**
     * @param resource {@code pods}, {@code services} or {@code nodes}
     */
    static ProxyTarget of(String resource, String id) {
        List<String> parts = List.of(id.split(":", -1));
        String scheme = parts.size() == 3 ? parts.getFirst() : "";
        String name = parts.size() == 3 ? parts.get(1) : parts.getFirst();
        if (parts.size() > 3 || name.isEmpty() || !List.of("", "http", "https").contains(scheme)) {
            String kind = resource.substring(0, resource.length() - 1);
            throw ApiException.badRequest("invalid " + kind + " request " + GoQuote.of(id));
        }
        return new ProxyTarget(id, name, parts.size() == 1 ? "" : parts.getLast());
    }

    /** Refuses the request, as upstream does, if no pod is behind the port of the Service. */
    void checkBackends(Registry registry, String namespace, ObjectNode service) {
        String portName = port;
        if (port.matches("[0-9]+")) {
            portName =
                    service.path("spec")
                            .path("ports")
                            .valueStream()
                            .filter(each -> each.path("port").asString("").equals(port))
                            .map(each -> each.path("name").asString(""))
                            .findFirst()
                            .orElseThrow(() ->
                                    ApiException.serviceUnavailable(
                                            "no service port "
                                                    + port
                                                    + " found for service "
                                                    + GoQuote.of(name)));
        }
        JsonNode subsets =
                registry.store("", "endpoints")
                        .get(RequestContext.internal(namespace), name, "")
                        .tree()
                        .path("subsets");
        if (subsets.isEmpty()) {
            throw noEndpoints(name);
        }
        for (JsonNode subset : subsets) {
            if (hasPort(subset, portName) && hasPod(subset)) {
                return;
            }
        }
        throw noEndpoints(id);
    }

    private static boolean hasPort(JsonNode subset, String name) {
        return subset.path("ports")
                .valueStream()
                .anyMatch(each -> each.path("name").asString("").equals(name));
    }

    private static boolean hasPod(JsonNode subset) {
        return subset.path("addresses")
                .valueStream()
                .anyMatch(each -> each.path("targetRef").path("kind").asString("").equals("Pod"));
    }

    private static ApiException noEndpoints(String service) {
        return ApiException.serviceUnavailable(
                "no endpoints available for service " + GoQuote.of(service));
    }
}
