package io.jarnetes.apiserver.server.endpoints.connect;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.net.Urls;
import io.jarnetes.text.GoQuote;
import java.util.List;
import tools.jackson.databind.JsonNode;

/**
 * The target of a request to {@code .../proxy}. In the path, its name may have a scheme in front
 * and a port at the end.
 *
 * @param id the whole text from the path
 * @param port a number or a port's name; empty for the only one
 */
record ProxyTarget(String id, boolean https, String name, String port) {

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
        return new ProxyTarget(
                id, scheme.equals("https"), name, parts.size() == 1 ? "" : parts.getLast());
    }

    /** The name of the Service's port, by which its Endpoints know it. */
    String portName(JsonNode service) {
        if (!port.matches("[0-9]+")) {
            return port;
        }
        return Trees.items(service, "spec", "ports").stream()
                .filter(each -> each.path("port").asString("").equals(port))
                .map(each -> Trees.text(each, "name"))
                .findFirst()
                .orElseThrow(() ->
                        ApiException.serviceUnavailable(
                                "no service port "
                                        + port
                                        + " found for service "
                                        + GoQuote.of(name)));
    }

    /** The port of a Pod or node; as upstream, these have only numbers. */
    int portNumber(int usual) {
        if (!port.isEmpty() && !Urls.isPort(port)) {
            throw ProxyRequests.unreachable("dial tcp: address " + port + ": invalid port");
        }
        return port.isEmpty() ? usual : Integer.parseInt(port);
    }
}
