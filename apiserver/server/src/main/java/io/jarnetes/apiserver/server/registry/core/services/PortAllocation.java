package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allocates node ports for one write of a Service. A dry run allocates none, and shows likely
 * numbers.
 */
final class PortAllocation {

    /** The first port that a dry run shows if the client asked for none. */
    private static final int DUMMY = 32_768;

    private final NodePorts ports;
    private final boolean dryRun;
    private final ServiceReservation reservation;
    private final Field specPorts;
    private final List<Integer> taken = new ArrayList<>();

    PortAllocation(
            NodePorts ports, boolean dryRun, ServiceReservation reservation, Field specPorts) {
        this.ports = ports;
        this.dryRun = dryRun;
        this.reservation = reservation;
        this.specPorts = specPorts;
    }

    /**
     * Allocates the ports of a new Service. Ports with the same number share a node port, whatever
     * their protocol; DNS, for example, has one for UDP and TCP.
     */
    void create(ObjectNode spec) {
        Map<Integer, Integer> chosen = new HashMap<>();
        for (ObjectNode port : wanting(spec)) {
            int asked = nodePort(port);
            int known = chosen.getOrDefault(number(port), 0);
            if (asked != 0 && asked == known) {
                continue;
            }
            try {
                if (known == 0) {
                    int requested = requested(spec, number(port));
                    known = requested == 0 ? takeAny() : take(requested);
                    chosen.put(number(port), known);
                    port.put("nodePort", known);
                } else if (asked == 0) {
                    port.put("nodePort", known);
                } else {
                    take(asked);
                }
            } catch (AllocationException e) {
                refused(spec, port, e);
                return;
            }
        }
        healthPort(spec, Set.of());
    }

    /**
     * Allocates the new ports of a changed Service, which keeps its old ones. Those that it no
     * longer needs are released later.
     */
    void update(ObjectNode spec, JsonNode before) {
        Set<Integer> had = ServiceFields.heldPorts(before);
        Set<String> used = new HashSet<>();
        for (ObjectNode port : wanting(spec)) {
            int asked = nodePort(port);
            try {
                if (asked == 0) {
                    asked = takeAny();
                    port.put("nodePort", asked);
                } else if (!had.contains(asked) && !taken.contains(asked)) {
                    take(asked);
                }
            } catch (AllocationException e) {
                refused(spec, port, e);
                return;
            }
            String protocol = port.path("protocol").asString("TCP");
            if (!used.add(protocol + asked)) {
                throw ApiException.unclassified(
                        "duplicate nodePort: {" + protocol + " " + asked + "}");
            }
        }
        // The port can't change while it is needed, which validation reports.
        if (!ServiceFields.healthChecked(before) || !ServiceFields.healthChecked(spec)) {
            healthPort(spec, had);
        }
        Set<Integer> has = ServiceFields.heldPorts(spec);
        had.stream().filter(each -> !has.contains(each)).forEach(reservation.oldPorts::add);
    }

    /** The ports that need a node port, or ask for one. */
    private static List<ObjectNode> wanting(ObjectNode spec) {
        boolean all = ServiceFields.needsNodePorts(spec);
        return Trees.objects(spec, "ports").stream()
                .filter(port -> all || (ServiceFields.external(spec) && nodePort(port) != 0))
                .toList();
    }

    private static int nodePort(JsonNode port) {
        return port.path("nodePort").asInt(0);
    }

    private static int number(JsonNode port) {
        return port.path("port").asInt(0);
    }

    private static int requested(JsonNode spec, int number) {
        for (JsonNode port : spec.path("ports")) {
            if (number(port) == number && nodePort(port) != 0) {
                return nodePort(port);
            }
        }
        return 0;
    }

    private void refused(JsonNode spec, ObjectNode port, AllocationException e) {
        int asked = nodePort(port);
        if (asked == 0) {
            asked = requested(spec, number(port));
        }
        if (asked == 0) {
            throw ApiException.internalError("failed to allocate a nodePort: " + e.getMessage());
        }
        for (Field each : specPorts.items()) {
            if (each.value() == port) {
                each.at("nodePort").invalid(asked, String.valueOf(e.getMessage()));
            }
        }
    }

    /**
     * Allocates the port on which load balancers check whether a node has endpoints. Only Services
     * with externalTrafficPolicy Local need it.
     */
    private void healthPort(ObjectNode spec, Set<Integer> had) {
        int asked = spec.path("healthCheckNodePort").asInt(0);
        if (!ServiceFields.healthChecked(spec)) {
            if (had.contains(asked)) {
                spec.remove("healthCheckNodePort");
            }
            return;
        }
        try {
            if (asked == 0) {
                spec.put("healthCheckNodePort", takeAny());
            } else if (!had.contains(asked)) {
                take(asked);
            }
        } catch (AllocationException e) {
            throw ApiException.internalError(
                    "failed to allocate requested HealthCheck NodePort "
                            + asked
                            + ": "
                            + e.getMessage());
        }
    }

    private int take(int port) throws AllocationException {
        if (dryRun) {
            if (taken.contains(port) || ports.isTaken(port)) {
                throw new AllocationException(NodePorts.TAKEN);
            }
        } else {
            ports.take(port);
            reservation.takenPorts.add(port);
        }
        taken.add(port);
        return port;
    }

    private int takeAny() throws AllocationException {
        int port;
        if (dryRun) {
            port = taken.stream().mapToInt(each -> each).max().orElse(DUMMY) + 1;
        } else {
            port = ports.takeAny();
            reservation.takenPorts.add(port);
        }
        taken.add(port);
        return port;
    }
}
