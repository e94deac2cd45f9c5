package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.AddressRange;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Makes the allocated addresses and node ports agree with the stored Services. They drift apart
 * when a server stops between an allocation and its Service's write, when the outcome of a write is
 * unknown, and when the ranges change.
 *
 * <p>Threads: one at a time, beside requests and other API servers.
 */
public final class ServiceRepair {

    /** An allocation without a Service may belong to a request that is still running. */
    private static final Duration GRACE = Duration.ofSeconds(60);

    /**
     * The same if the Service has other addresses, or is the one that the server creates itself.
     */
    private static final Duration SHORT_GRACE = Duration.ofSeconds(5);

    private static final String NETWORKING = "networking.k8s.io";

    /** Receives what is wrong with an object, in the words of upstream's Events. */
    @FunctionalInterface
    public interface Warnings {
        void warn(String controller, ObjectNode object, String reason, String message);
    }

    private final Store services;
    private final Store cidrs;
    private final Store addressStore;
    private final ClusterIps addresses;
    private final NodePorts ports;
    private final InstantSource clock;
    private final Warnings warnings;

    /** Allocated ports that no Service has, and since when. */
    private final Map<Integer, Instant> unusedPorts = new HashMap<>();

    private boolean unusedAddresses;
    private List<Long> checked = List.of();

    ServiceRepair(
            Registry registry,
            ClusterIps addresses,
            NodePorts ports,
            InstantSource clock,
            Warnings warnings) {
        this.services = registry.store("", "services");
        this.cidrs = registry.store(NETWORKING, "servicecidrs");
        this.addressStore = registry.store(NETWORKING, "ipaddresses");
        this.addresses = addresses;
        this.ports = ports;
        this.clock = clock;
        this.warnings = warnings;
    }

    /** One round. It reads nothing from etcd if nothing has changed since the last one. */
    public void run() {
        List<Long> state = new ArrayList<>(List.of(ports.revision()));
        for (Store store : List.of(services, cidrs, addressStore)) {
            List<StoredObject> cached = list(store, ListOptions.CACHED);
            state.add((long) cached.size());
            state.add(cached.stream().mapToLong(StoredObject::revision).max().orElse(0));
        }
        if (state.equals(checked) && unusedPorts.isEmpty() && !unusedAddresses) {
            return;
        }
        // Allocations are read first, because they are made first and released last.
        Set<Integer> takenPorts = ports.taken();
        Map<String, ObjectNode> takenAddresses = new HashMap<>();
        all(addressStore).forEach(each -> takenAddresses.put(Meta.name(each), each));
        List<ObjectNode> all = all(services);
        repairPorts(all, takenPorts);
        repairAddresses(all, takenAddresses);
        checked = state;
    }

    private static List<StoredObject> list(Store store, ListOptions options) {
        return store.list(RequestContext.internal(""), options).items();
    }

    private static List<ObjectNode> all(Store store) {
        return list(store, ListOptions.ALL).stream()
                .map(StoredObject::treeWithoutManagedFields)
                .toList();
    }

    private void repairPorts(List<ObjectNode> all, Set<Integer> taken) {
        Map<Integer, ObjectNode> owners = new HashMap<>();
        for (ObjectNode service : all) {
            for (int port : ServiceFields.heldPorts(service.path("spec"))) {
                if (!ports.inRange(port)) {
                    warn(
                            service,
                            "PortOutOfRange",
                            port,
                            "is not within the port range "
                                    + ports.range()
                                    + "; please recreate service");
                } else if (owners.putIfAbsent(port, service) != null) {
                    warn(
                            service,
                            "PortAlreadyAllocated",
                            port,
                            "was assigned to multiple services; please recreate service");
                }
            }
        }
        Instant now = clock.instant();
        Set<Integer> unused = new HashSet<>(taken);
        unused.removeAll(owners.keySet());
        unusedPorts.keySet().retainAll(unused);
        unused.removeIf(
                port -> unusedPorts.computeIfAbsent(port, _ -> now).plus(GRACE).isAfter(now));
        List<Integer> missing =
                owners.entrySet().stream()
                        .filter(each ->
                                !taken.contains(each.getKey()) && unchanged(each.getValue()))
                        .map(Map.Entry::getKey)
                        .toList();
        for (int port : ports.change(missing, unused)) {
            warn(
                    Objects.requireNonNull(owners.get(port)),
                    "PortNotAllocated",
                    port,
                    "is not allocated; repairing");
        }
        unusedPorts.keySet().removeAll(unused);
    }

    /** Whether a Service is still as it was listed; otherwise the next round looks at it. */
    private boolean unchanged(ObjectNode service) {
        return services.find(Meta.namespace(service), Meta.name(service))
                .filter(now -> Meta.resourceVersion(now).equals(Meta.resourceVersion(service)))
                .isPresent();
    }

    private void repairAddresses(List<ObjectNode> all, Map<String, ObjectNode> taken) {
        Map<String, ObjectNode> byKey = new HashMap<>();
        all.forEach(each -> byKey.put(Meta.namespace(each) + "/" + Meta.name(each), each));
        List<AddressRange> ranges =
                all(cidrs).stream().flatMap(cidr -> ClusterIps.ranges(cidr).stream()).toList();
        Set<String> used = new HashSet<>();
        for (ObjectNode service : all) {
            for (String address : held(service)) {
                used.add(address);
                ObjectNode allocation = taken.get(address);
                ObjectNode owner = allocation == null ? null : byKey.get(parent(allocation));
                if (!ranges.isEmpty() && !ClusterIps.gives(ranges, address)) {
                    warn(
                            service,
                            "ClusterIPOutOfRange",
                            address,
                            "is not within any configured Service CIDR; please recreate service");
                } else if (owner == null || !held(owner).contains(address)) {
                    allocate(service, address, allocation);
                } else if (!Meta.uid(owner).equals(Meta.uid(service))) {
                    warn(
                            service,
                            "ClusterIPAlreadyAllocated",
                            address,
                            "was assigned to multiple services; please recreate service");
                }
            }
        }
        unusedAddresses = false;
        taken.forEach((address, allocation) -> {
            if (!used.contains(address)
                    && Trees.text(allocation, "metadata", "labels", ClusterIps.MANAGER_LABEL)
                            .equals(ClusterIps.MANAGER)) {
                unusedAddresses = true;
                releaseIfOld(allocation, byKey.get(parent(allocation)));
            }
        });
    }

    private static List<String> held(ObjectNode service) {
        return Services.held(service.path("spec")).stream().map(ClusterIps::name).toList();
    }

    /** The Service that an IPAddress names, as {@code namespace/name}; empty for anything else. */
    private static String parent(ObjectNode allocation) {
        JsonNode parent = allocation.path("spec").path("parentRef");
        return Trees.text(parent, "group").isEmpty()
                        && Trees.text(parent, "resource").equals("services")
                ? Trees.text(parent, "namespace") + "/" + Trees.text(parent, "name")
                : "";
    }

    /**
     * @param wrong the address's IPAddress, which names somebody else; null if it has none
     */
    private void allocate(ObjectNode service, String address, @Nullable ObjectNode wrong) {
        if (!unchanged(service)) {
            return;
        }
        if (wrong != null) {
            release(wrong);
        }
        if (addresses.create(address, service)) {
            warn(service, "ClusterIPNotAllocated", address, "is not allocated; repairing");
        }
    }

    private void releaseIfOld(ObjectNode allocation, @Nullable ObjectNode parent) {
        boolean soon =
                parent == null
                        ? parent(allocation).equals("default/kubernetes")
                        : !held(parent).isEmpty();
        Instant created = Instant.parse(Meta.text(allocation, "creationTimestamp"));
        if (created.plus(soon ? SHORT_GRACE : GRACE).isBefore(clock.instant())) {
            release(allocation);
            warnings.warn(
                    "ipallocator-repair-controller",
                    allocation,
                    "IPAddressNotAllocated",
                    "IPAddress: %s for Service %s appears to have leaked: cleaning up"
                            .formatted(Meta.name(allocation), parent(allocation)));
        }
    }

    private void release(ObjectNode allocation) {
        addresses.release(
                Meta.name(allocation),
                new DeleteOptions(null, null, Meta.uid(allocation), null, null));
    }

    private void warn(ObjectNode service, String reason, int port, String what) {
        warnings.warn(
                "portallocator-repair-controller", service, reason, "Port " + port + " " + what);
    }

    private void warn(ObjectNode service, String reason, String address, String what) {
        warnings.warn(
                "ipallocator-repair-controller",
                service,
                reason,
                "Cluster IP [%s]: %s %s".formatted(ClusterIps.family(address), address, what));
    }
}
