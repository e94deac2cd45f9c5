package io.jarnetes.kubemodel;

import java.util.List;
import tools.jackson.databind.JsonNode;

/** A port that a pod takes on its node. */
public record HostPort(String ip, String protocol, int port) {

    private static final String ANY = "0.0.0.0";

    /** Those of the containers and the sidecars. */
    public static List<HostPort> allOf(JsonNode podSpec) {
        List<JsonNode> containers = Trees.items(podSpec, "initContainers");
        containers.removeIf(each -> !Trees.text(each, "restartPolicy").equals("Always"));
        containers.addAll(Trees.items(podSpec, "containers"));
        return containers.stream()
                .flatMap(each -> each.path("ports").valueStream())
                .map(HostPort::of)
                .filter(each -> each.port > 0)
                .toList();
    }

    private static HostPort of(JsonNode port) {
        String ip = Trees.text(port, "hostIP");
        String protocol = Trees.text(port, "protocol");
        return new HostPort(
                ip.isEmpty() ? ANY : ip,
                protocol.isEmpty() ? "TCP" : protocol,
                Trees.integer(port, 0, "hostPort"));
    }

    public boolean conflicts(HostPort other) {
        return port == other.port
                && protocol.equals(other.protocol)
                && (ip.equals(other.ip) || ip.equals(ANY) || other.ip.equals(ANY));
    }
}
