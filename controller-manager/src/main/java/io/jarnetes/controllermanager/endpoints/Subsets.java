package io.jarnetes.controllermanager.endpoints;

import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.networking.Service;
import io.jarnetes.kubemodel.parts.EndpointSubset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The subsets of an Endpoints object, packed as upstream does: each port occurs once, with all its
 * addresses, and ports with the same addresses share a subset.
 *
 * @param truncated whether addresses were left out, because there are too many
 */
record Subsets(ArrayNode tree, boolean truncated) {

    private static final int MOST_ADDRESSES = 1000;

    /** Stands for the missing ports of a headless Service. */
    private static final Backends.Port NO_PORT = new Backends.Port("", -1, "", "");

    /** An address behind one port. */
    record Entry(JsonNode address, boolean ready) {

        String ip() {
            return Trees.text(address, "ip");
        }

        /** Identifies the address, and gives upstream's order. */
        private String key() {
            return ip() + " " + Trees.text(address, "targetRef", "uid");
        }
    }

    static Subsets of(Service service, List<Backends.Backend> backends) {
        Map<Backends.Port, Map<String, Entry>> byPort = new LinkedHashMap<>();
        boolean portless = service.ports().isEmpty() && service.headless();
        for (Backends.Backend backend : backends) {
            String ip = backend.primaryAddress(service);
            if (!ip.isEmpty() && (portless || !backend.ports().isEmpty())) {
                ObjectNode address = Json.of("ip", ip);
                backend.identify(service, address);
                boolean ready = service.publishNotReadyAddresses() || backend.pod().ready();
                add(byPort, backend.ports(), new Entry(address, ready));
            }
        }
        return limited(packed(byPort));
    }

    /** The ports of each list of addresses, in subsets that somebody wrote by hand. */
    static Map<List<Entry>, Set<Backends.Port>> repacked(List<EndpointSubset> subsets) {
        Map<Backends.Port, Map<String, Entry>> byPort = new LinkedHashMap<>();
        for (EndpointSubset subset : subsets) {
            Set<Backends.Port> ports = Backends.Port.all(subset.ports());
            subset.addresses().forEach(each -> add(byPort, ports, new Entry(each, true)));
            subset.notReadyAddresses().forEach(each -> add(byPort, ports, new Entry(each, false)));
        }
        return packed(byPort);
    }

    static Stream<Entry> readyFirst(List<Entry> entries) {
        return entries.stream().sorted(Comparator.comparing(entry -> !entry.ready));
    }

    private static void add(
            Map<Backends.Port, Map<String, Entry>> byPort,
            Collection<Backends.Port> ports,
            Entry entry) {
        for (Backends.Port port : ports.isEmpty() ? List.of(NO_PORT) : ports) {
            // An address that is listed as both counts as not ready.
            byPort.computeIfAbsent(port, one -> new TreeMap<>())
                    .merge(entry.key(), entry, (first, next) -> first.ready ? next : first);
        }
    }

    private static Map<List<Entry>, Set<Backends.Port>> packed(
            Map<Backends.Port, Map<String, Entry>> byPort) {
        Map<List<Entry>, Set<Backends.Port>> groups = new LinkedHashMap<>();
        byPort.forEach((port, entries) ->
                groups.computeIfAbsent(List.copyOf(entries.values()), one -> new HashSet<>())
                        .add(port));
        groups.values().forEach(ports -> ports.remove(NO_PORT));
        return groups;
    }

    /** Beyond the limit, unready addresses go first, and each subset loses the same share. */
    private static Subsets limited(Map<List<Entry>, Set<Backends.Port>> groups) {
        Map<Boolean, Long> counts =
                groups.keySet().stream()
                        .flatMap(List::stream)
                        .collect(Collectors.partitioningBy(Entry::ready, Collectors.counting()));
        List<ObjectNode> subsets = groups.keySet().stream().map(each -> Trees.object()).toList();
        long room = MOST_ADDRESSES;
        for (boolean ready : List.of(true, false)) {
            double share = Math.min(1, (double) room / Math.max(1, counts.getOrDefault(ready, 0L)));
            Iterator<ObjectNode> next = subsets.iterator();
            for (List<Entry> entries : groups.keySet()) {
                ObjectNode subset = next.next();
                List<Entry> these = entries.stream().filter(entry -> entry.ready == ready).toList();
                int taken = (int) Math.min(room, (long) Math.ceil(these.size() * share));
                these.subList(0, taken)
                        .forEach(entry ->
                                subset.withArrayProperty(ready ? "addresses" : "notReadyAddresses")
                                        .add(entry.address));
                room -= taken;
            }
        }
        ArrayNode tree = Trees.array();
        Iterator<Set<Backends.Port>> ports = groups.values().iterator();
        for (ObjectNode subset : subsets) {
            Stream<Backends.Port> sorted = ports.next().stream().sorted(PortOrder.OF_ENDPOINTS);
            // The API server refuses a subset without addresses.
            if (!subset.isEmpty()) {
                sorted.forEach(port -> subset.withArrayProperty("ports").add(port.tree()));
                tree.add(subset);
            }
        }
        return new Subsets(tree, counts.values().stream().reduce(0L, Long::sum) > MOST_ADDRESSES);
    }
}
