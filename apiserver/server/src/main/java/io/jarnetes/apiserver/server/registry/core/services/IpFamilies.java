package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Checks and completes a Service's {@code ipFamilyPolicy} and {@code ipFamilies}, which must agree
 * with its {@code clusterIPs} and with the cluster's ranges before any address is allocated.
 */
final class IpFamilies {

    private static final List<String> FAMILIES = List.of("IPv4", "IPv6");
    private static final List<String> POLICIES =
            List.of("PreferDualStack", "RequireDualStack", "SingleStack");
    private static final String POLICY = "ipFamilyPolicy";
    private static final String SINGLE = "SingleStack";

    private final ObjectNode spec;
    private final Field field;
    private final JsonNode old;
    private final ClusterIps cluster;

    /**
     * @param spec is completed in place
     * @param old the stored spec; empty for a new Service
     */
    IpFamilies(Field spec, JsonNode old, ClusterIps cluster) {
        this.spec = (ObjectNode) spec.value();
        this.field = spec;
        this.old = old;
        this.cluster = cluster;
    }

    void settle() {
        if (!old.isEmpty()
                && Stream.of("type", POLICY, "clusterIP", "clusterIPs", "ipFamilies", "selector")
                        .allMatch(name -> ServiceFields.same(spec, old, name))
                && spec.has("ipFamilies")) {
            // A Service doesn't get a second address just because the cluster has got a second
            // range.
            return;
        }
        if (!spec.hasNonNull(POLICY)) {
            spec.put(POLICY, old.path(POLICY).asString(unmanaged() ? "RequireDualStack" : SINGLE));
        }
        for (Runnable step :
                List.<Runnable>of(this::formats, this::counts, this::configured, this::complete)) {
            if (field.errors().isEmpty()) {
                step.run();
            }
        }
    }

    /** Without address and selector, users manage the endpoints, which can be of any family. */
    private boolean unmanaged() {
        return headless(spec) && spec.path("selector").isEmpty();
    }

    private static boolean headless(JsonNode spec) {
        return Services.clusterIp(spec).equals("None");
    }

    private boolean single() {
        return Trees.text(spec, POLICY).equals(SINGLE);
    }

    private void formats() {
        Field ips = field.at("clusterIPs");
        List<String> all = ips.texts();
        String first = Services.clusterIp(spec);
        if (!all.isEmpty() && (first.isEmpty() || !first.equals(all.getFirst()))) {
            ips.invalid(
                    first.isEmpty()
                            ? "must be empty when `clusterIP` is not specified"
                            : "first value must match `clusterIP`");
        }
        Set<String> seen = new HashSet<>();
        for (Field family : field.at("ipFamilies").items()) {
            family.alwaysOneOf(FAMILIES);
            family.unique(seen);
        }
        field.at(POLICY).alwaysOneOf(POLICIES);
        boolean none = all.indexOf("None") == 0;
        if (none && all.size() > 1) {
            ips.invalid("'None' must be the first and only value");
        }
        ips.items().stream().skip(none ? 1 : 0).forEach(ip -> ip.follows(AddressRules::ip));
        if (all.size() > 2) {
            ips.invalid("may only hold up to 2 values");
        }
        if (all.stream().allMatch(ip -> AddressRules.ip(ip).isEmpty())) {
            matchFamilies(ips, all);
        }
    }

    private void matchFamilies(Field ips, List<String> all) {
        if (all.size() > 1 && all.stream().map(ClusterIps::family).distinct().count() == 1) {
            ips.invalid("may specify no more than one IP for each IP family");
        }
        for (int i = 0; i < all.size(); i++) {
            String wanted = field.at("ipFamilies").item(i).text();
            if (FAMILIES.contains(wanted) && !wanted.equals(ClusterIps.family(all.get(i)))) {
                ips.item(i)
                        .invalid(
                                "expected an %s value as indicated by `ipFamilies[%s]`"
                                        .formatted(wanted, i));
            }
        }
    }

    /** Checks the number of addresses and families, and adds the families of given addresses. */
    private void counts() {
        count("clusterIPs", "cluster IP", "cluster IPs");
        count("ipFamilies", "IP family", "IP families");
        Field ips = field.at("clusterIPs");
        for (int i = spec.path("ipFamilies").size(); !headless(spec) && i < ips.size(); i++) {
            String family = ClusterIps.family(ips.item(i).text());
            if (cluster.hasFamily(family)) {
                Trees.children(spec, "ipFamilies").add(family);
            } else {
                ips.item(i).invalid(ips.value(), family + " is not configured on this cluster");
            }
        }
    }

    private void count(String list, String one, String several) {
        int size = spec.path(list).size();
        if (!single()) {
            if (size > 0 && size < old.path(list).size()) {
                field.at(POLICY).invalid("must be 'SingleStack' to release the secondary " + one);
            }
        } else if (size > 1 && ServiceFields.same(spec, old, list)) {
            Trees.children(spec, list).remove(1);
        } else if (size > 1) {
            field.at(POLICY)
                    .invalid(
                            "must be 'RequireDualStack' or 'PreferDualStack' when multiple "
                                    + several
                                    + " are specified");
        }
    }

    private void configured() {
        if (unmanaged()) {
            return;
        }
        if (Trees.text(spec, POLICY).equals("RequireDualStack") && cluster.families() < 2) {
            field.at(POLICY).invalid("this cluster is not configured for dual-stack services");
        }
        for (Field family : field.at("ipFamilies").items()) {
            if (!cluster.hasFamily(family.text())) {
                family.invalid("not configured on this cluster");
            }
        }
    }

    private void complete() {
        ArrayNode families = Trees.children(spec, "ipFamilies");
        if (families.isEmpty()) {
            families.add(cluster.primaryFamily());
        }
        if (!single() && families.size() == 1 && (unmanaged() || cluster.families() > 1)) {
            families.add(families.get(0).asString().equals("IPv4") ? "IPv6" : "IPv4");
        }
    }

    /** A second address can be added or released, but none can be exchanged. */
    static void validateUpdate(Field spec, JsonNode old) {
        unchanged(spec.at("clusterIPs"), old.path("clusterIPs"));
        if (!headless(spec.value()) && !headless(old)) {
            unchanged(spec.at("ipFamilies"), old.path("ipFamilies"));
        }
    }

    private static void unchanged(Field list, JsonNode old) {
        for (int i = 0; i < Math.min(list.size(), old.size()); i++) {
            if (!list.item(i).value().equals(old.get(i))) {
                // Upstream shows the whole list.
                list.item(i).invalid(list.value(), "may not change once set");
            }
        }
    }
}
