package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.networking.Service;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The subsets of an Endpoints object, packed as upstream does: each port occurs once, with all its
 * addresses, and ports with the same addresses share a subset.
 */
final class Subsets {

    /** Upstream cuts off longer lists. */
    private static final int MOST_ADDRESSES = 1000;

    /** Stands for the missing ports of a headless Service. */
    private static final Backends.Port NO_PORT = new Backends.Port("", -1, "", "");

    private Subsets() {}

    /** An address behind one port. */
    private record Entry(ObjectNode address, boolean ready) {}

    static ArrayNode of(Service service, List<Backends.Backend> backends) {
        boolean publish = service.publishNotReadyAddresses();
        Map<Backends.Port, List<Entry>> byPort = new LinkedHashMap<>();
        int addresses = 0;
        for (Backends.Backend backend :
                backends.stream().sorted(Comparator.comparing(b -> b.pod().podIp())).toList()) {
            boolean portless =
                    backend.ports().isEmpty() && !(service.ports().isEmpty() && service.headless());
            if (portless || addresses >= MOST_ADDRESSES) {
                continue;
            }
            addresses++;
            Entry entry = new Entry(address(service, backend), publish || backend.pod().ready());
            for (Backends.Port port :
                    backend.ports().isEmpty() ? List.of(NO_PORT) : backend.ports()) {
                byPort.computeIfAbsent(port, one -> new ArrayList<>()).add(entry);
            }
        }
        return packed(byPort);
    }

    /** Puts ports with the same ready and unready addresses into one subset. */
    private static ArrayNode packed(Map<Backends.Port, List<Entry>> byPort) {
        Map<List<Entry>, List<Backends.Port>> groups = new LinkedHashMap<>();
        byPort.forEach((port, entries) ->
                groups.computeIfAbsent(entries, one -> new ArrayList<>()).add(port));
        ArrayNode subsets = Trees.array();
        groups.forEach((entries, ports) -> {
            ObjectNode subset = Trees.object();
            for (Entry entry : entries) {
                subset.withArrayProperty(entry.ready() ? "addresses" : "notReadyAddresses")
                        .add(entry.address());
            }
            ports.remove(NO_PORT);
            if (!ports.isEmpty()) {
                subset.set("ports", ports(ports));
            }
            subsets.add(subset);
        });
        return subsets;
    }

    private static ObjectNode address(Service service, Backends.Backend backend) {
        Pod pod = backend.pod();
        ObjectNode address = Json.of("ip", pod.podIp());
        String hostname = Backends.hostname(service, pod);
        Trees.putUnlessEmpty(address, "hostname", hostname);
        Trees.putUnlessEmpty(address, "nodeName", backend.node());
        address.set(
                "targetRef",
                Json.of(
                        "kind", "Pod",
                        "namespace", pod.namespace(),
                        "name", pod.name(),
                        "uid", pod.uid()));
        return address;
    }

    private static ArrayNode ports(List<Backends.Port> ports) {
        ArrayNode array = Trees.array();
        ports.stream()
                .sorted(PortOrder.OF_ENDPOINTS)
                .forEach(port -> {
                    ObjectNode tree = Trees.object();
                    Trees.putUnlessEmpty(tree, "name", port.name());
                    tree.put("port", port.port()).put("protocol", port.protocol());
                    Trees.putUnlessEmpty(tree, "appProtocol", port.appProtocol());
                    array.add(tree);
                });
        return array;
    }
}
