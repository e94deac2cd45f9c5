package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.text.GoQuote;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Warnings about ports of a pod's containers that conflict, or have no effect. */
final class PortWarnings {

    private final Map<String, List<Field>> byNumber = new HashMap<>();
    private final Map<String, Field> byName = new HashMap<>();
    private int conflicts;

    /** Checks the ports of all containers, init containers first. */
    void warn(Field spec) {
        List<Field> ports = new ArrayList<>();
        PodLists.regularContainers(spec).forEach(each -> ports.addAll(each.at("ports").items()));
        ports.forEach(PortWarnings::hostIp);
        ports.forEach(this::number);
        ports.forEach(this::name);
    }

    private static void hostIp(Field port) {
        if (!port.at("hostIP").empty() && port.at("hostPort").number() == 0) {
            port.warn(
                    "hostIP set without hostPort: {Name:%s HostPort:0 ContainerPort:%s Protocol:%s HostIP:%s}"
                            .formatted(
                                    port.at("name").text(),
                                    port.at("containerPort").number(),
                                    port.at("protocol").text(),
                                    port.at("hostIP").text()));
        }
    }

    private void number(Field port) {
        String key = port.at("containerPort").number() + "/" + port.at("protocol").text();
        List<Field> others = byNumber.computeIfAbsent(key, each -> new ArrayList<>());
        for (int i = 0; i < others.size() && conflicts < PodWarnings.MAX_CONFLICTS; i++) {
            String how = conflict(port.value(), others.get(i).value());
            if (!how.isEmpty()) {
                port.warn(how + " port definition with " + others.get(i).path());
                conflicts++;
            }
        }
        others.add(port);
    }

    private static String conflict(JsonNode port, JsonNode other) {
        long number = port.path("hostPort").asLong(0);
        long otherNumber = other.path("hostPort").asLong(0);
        String ip = port.path("hostIP").asString("");
        String otherIp = other.path("hostIP").asString("");
        if (number == otherNumber && ip.equals(otherIp)) {
            return "duplicate";
        }
        if (number == 0 || otherNumber == 0) {
            return "overlapping";
        }
        boolean oneAnywhere = ip.isEmpty() != otherIp.isEmpty();
        return number == otherNumber && oneAnywhere ? "dangerously ambiguous" : "";
    }

    private void name(Field port) {
        String name = port.at("name").text();
        Field other = name.isEmpty() ? null : byName.putIfAbsent(name, port);
        if (other != null) {
            port.warn(
                    "duplicate port name %s with %s, services and probes that select ports by name will use %s"
                            .formatted(GoQuote.of(name), other.path(), other.path()));
        }
    }
}
