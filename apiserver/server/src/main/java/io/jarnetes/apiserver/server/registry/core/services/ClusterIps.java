package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.DeleteOptions;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.AddressRange;
import io.jarnetes.kubemodel.syntax.IpAddress;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Allocates addresses by creating IPAddress objects: whoever creates one has the address. Random
 * addresses come from the upper part of the range first, as upstream's, so that fixed ones in the
 * lower part stay free.
 *
 * <p>The stored ServiceCIDRs say which addresses there are. The flag only decides the families, and
 * stands in for the ServiceCIDR {@code kubernetes} while that doesn't exist.
 */
final class ClusterIps {

    private static final String FAMILY_LABEL = "ipaddress.kubernetes.io/ip-family";
    static final String MANAGER_LABEL = "ipaddress.kubernetes.io/managed-by";
    static final String MANAGER = "ipallocator.k8s.io";

    /** After this many collisions it is cheaper to list the addresses that are taken. */
    private static final int BLIND_TRIES = 8;

    private static final int MIN_STATIC = 16;
    private static final int MAX_STATIC = 256;
    private static final int STATIC_SHARE = 16;

    private final List<AddressRange> ranges;
    private final Registry registry;
    private final RandomGenerator random;

    /**
     * @param ranges {@code --service-cluster-ip-range}; the first one's family is the primary
     * @param registry may still be empty
     */
    ClusterIps(List<AddressRange> ranges, Registry registry, RandomGenerator random) {
        this.ranges = List.copyOf(ranges);
        this.registry = registry;
        this.random = random;
    }

    private Store addresses() {
        return registry.store("networking.k8s.io", "ipaddresses");
    }

    String primaryFamily() {
        return ranges.isEmpty() ? "IPv4" : ranges.getFirst().family();
    }

    boolean hasFamily(String family) {
        return ranges.stream().anyMatch(range -> range.family().equals(family));
    }

    int families() {
        return (int) ranges.stream().map(AddressRange::family).distinct().count();
    }

    /** Allocates a certain address. */
    void take(String address, ObjectNode service, boolean dryRun) throws AllocationException {
        boolean inside =
                gives(usable(ListOptions.CACHED), address)
                        || gives(usable(ListOptions.ALL), address);
        if (!inside) {
            throw new AllocationException("the provided network does not match the current range");
        }
        // Upstream's dry run doesn't check whether the address is free.
        if (!dryRun && !create(address, service)) {
            throw new AllocationException("provided IP is already allocated");
        }
    }

    static boolean gives(List<AddressRange> ranges, String address) {
        byte[] bytes = IpAddress.sloppy(address);
        return bytes != null && ranges.stream().anyMatch(range -> range.gives(bytes));
    }

    static List<AddressRange> ranges(ObjectNode cidr) {
        return Trees.texts(cidr, "spec", "cidrs").stream().map(AddressRange::parse).toList();
    }

    /** The ranges from which new addresses may come. */
    private List<AddressRange> usable(ListOptions options) {
        List<AddressRange> found = new ArrayList<>();
        boolean hasDefault = false;
        Store cidrs = registry.store("networking.k8s.io", "servicecidrs");
        for (StoredObject each : cidrs.list(RequestContext.internal(""), options).items()) {
            ObjectNode cidr = each.tree();
            boolean isDefault = Meta.name(cidr).equals("kubernetes");
            hasDefault |= isDefault;
            boolean unready =
                    Trees.items(cidr, "status", "conditions").stream()
                            .anyMatch(condition ->
                                    Trees.text(condition, "type").equals("Ready")
                                            && !Trees.text(condition, "status").equals("True"));
            if (!Meta.deleting(cidr) && !unready) {
                found.addAll(isDefault ? 0 : found.size(), ranges(cidr));
            }
        }
        if (!hasDefault) {
            found.addAll(ranges);
        }
        return found;
    }

    /** Allocates any free address of a family; a dry run returns the network's own. */
    String takeAny(String family, ObjectNode service, boolean dryRun) throws AllocationException {
        // The cache may not have a ServiceCIDR yet that was added a moment ago.
        for (ListOptions options : List.of(ListOptions.CACHED, ListOptions.ALL)) {
            for (AddressRange range : usable(options)) {
                if (range.family().equals(family)) {
                    String taken =
                            dryRun ? range.at(BigInteger.valueOf(-1)) : takeIn(range, service);
                    if (!taken.isEmpty()) {
                        return taken;
                    }
                }
            }
        }
        throw new AllocationException("range is full");
    }

    private String takeIn(AddressRange range, ObjectNode service) {
        BigInteger fixed = staticPart(range.size());
        String taken = walk(range, fixed, range.size(), service);
        return taken.isEmpty() ? walk(range, BigInteger.ZERO, fixed, service) : taken;
    }

    /** The size of the lower part, which is kept for addresses that users choose. */
    private static BigInteger staticPart(BigInteger size) {
        BigInteger share = size.divide(BigInteger.valueOf(STATIC_SHARE));
        BigInteger bounded =
                share.max(BigInteger.valueOf(MIN_STATIC)).min(BigInteger.valueOf(MAX_STATIC));
        return bounded.compareTo(size) >= 0 ? BigInteger.ZERO : bounded;
    }

    private String walk(AddressRange range, BigInteger from, BigInteger to, ObjectNode service) {
        BigInteger width = to.subtract(from);
        if (width.signum() <= 0) {
            return "";
        }
        BigInteger start = BigInteger.valueOf(random.nextLong() & Long.MAX_VALUE).mod(width);
        Set<String> taken = Set.of();
        for (long i = 0; width.compareTo(BigInteger.valueOf(i)) > 0; i++) {
            if (i == BLIND_TRIES) {
                taken = taken();
            }
            String address = range.at(start.add(BigInteger.valueOf(i)).mod(width).add(from));
            if (!taken.contains(address) && create(address, service)) {
                return address;
            }
        }
        return "";
    }

    private Set<String> taken() {
        return addresses().list(RequestContext.internal(""), ListOptions.ALL).items().stream()
                .map(each -> each.key().substring(each.key().lastIndexOf('/') + 1))
                .collect(Collectors.toSet());
    }

    /** The name of an address's IPAddress: a Service may spell it in another way. */
    static String name(String address) {
        byte[] bytes = IpAddress.sloppy(address);
        return bytes == null ? address : IpAddress.text(bytes);
    }

    static String family(String address) {
        return address.indexOf(':') < 0 ? "IPv4" : "IPv6";
    }

    /** False if the address is allocated already. */
    boolean create(String address, ObjectNode service) {
        ObjectNode object = Trees.object();
        object.put("kind", "IPAddress");
        object.put("apiVersion", "networking.k8s.io/v1");
        ObjectNode metadata = object.putObject("metadata");
        metadata.put("name", name(address));
        ObjectNode labels = metadata.putObject("labels");
        labels.put(FAMILY_LABEL, family(name(address))).put(MANAGER_LABEL, MANAGER);
        ObjectNode parent = object.putObject("spec").putObject("parentRef");
        parent.put("resource", "services");
        parent.put("namespace", Meta.namespace(service));
        parent.put("name", Meta.name(service));
        try {
            addresses().create(RequestContext.internal(""), "", object, AdmissionHook.NONE);
            return true;
        } catch (ApiException e) {
            if (e.is("AlreadyExists")) {
                return false;
            }
            throw e;
        }
    }

    /** Releases an address; does nothing if it isn't allocated. */
    void release(String address) {
        release(address, DeleteOptions.DEFAULT);
    }

    void release(String address, DeleteOptions options) {
        RequestContext context = RequestContext.internal("");
        try {
            addresses().delete(context, name(address), options, AdmissionHook.NONE);
        } catch (ApiException e) {
            if (!e.is("NotFound") && !e.is("Conflict")) {
                throw e;
            }
        }
    }
}
