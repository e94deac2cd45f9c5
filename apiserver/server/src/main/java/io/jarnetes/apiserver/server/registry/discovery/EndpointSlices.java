package io.jarnetes.apiserver.server.registry.discovery;

import io.jarnetes.apiserver.json.tree.Semantic;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.Endpoints;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** EndpointSlices: parts of a Service's addresses. */
public final class EndpointSlices implements Strategy {

    public static final Declaration KIND =
            Declaration.of("discovery.k8s.io", "endpointslices")
                    .prefixInUpdates()
                    .generation(Generation.BODY_AND_LABELS)
                    .disabled("endpoints.*.deprecatedTopology")
                    .disabledCountAsChanges()
                    .strategy(_ -> new EndpointSlices());

    private static final int MAX_ENDPOINTS = 1000;
    private static final int MAX_PORTS = 20_000;

    private static final int MAX_HINTS = 8;

    private static final String MANAGED_BY = "endpointslice.kubernetes.io/managed-by";
    private static final List<String> CONTROLLERS =
            List.of("endpointslice-controller.k8s.io", "endpointslicemirroring-controller.k8s.io");

    private EndpointSlices() {}

    @Override
    public void validate(Field slice) {
        typeAndPorts(slice);
        if (slice.at("endpoints").maxItems(MAX_ENDPOINTS)) {
            String type = slice.at("addressType").text();
            slice.at("endpoints").items().forEach(endpoint -> endpoint(endpoint, type));
        }
    }

    private static void typeAndPorts(Field slice) {
        slice.at("addressType").nonEmptyOneOf(List.of("FQDN", "IPv4", "IPv6"));
        if (!slice.at("ports").maxItems(MAX_PORTS)) {
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field port : slice.at("ports").items()) {
            port.at("name").unlessEmpty(NameRules::dns1123Label);
            port.at("name").unique(names);
            port.at("protocol").requiredOneOf(Endpoints.PROTOCOLS);
            port.at("appProtocol").ifSet(NameRules::qualifiedName);
        }
    }

    private static void endpoint(Field endpoint, String type) {
        Field addresses = endpoint.at("addresses");
        for (Field address : addresses.items()) {
            switch (type) {
                case "IPv4", "IPv6" -> ofFamily(address, addresses, type);
                case "FQDN" -> domain(address);
                default -> {}
            }
        }
        endpoint.at("nodeName").ifSet(NameRules::dns1123Subdomain);
        endpoint.at("hostname").ifSet(NameRules::dns1123Label);
        hints(endpoint.at("hints").at("forZones"), NameRules::labelValue);
        hints(endpoint.at("hints").at("forNodes"), NameRules::dns1123Subdomain);
    }

    private static void ofFamily(Field address, Field list, String type) {
        List<String> complaints =
                type.equals("IPv6")
                        ? AddressRules.canonicalIp(address.text())
                        : AddressRules.ip(address.text());
        if (!complaints.isEmpty()) {
            address.invalid(address.text(), complaints);
            return;
        }
        if (address.text().contains(":") != type.equals("IPv6")) {
            list.invalid(address.text(), "must be an " + type + " address");
        }
        AddressRules.reachable(address);
    }

    private static void domain(Field address) {
        String name = address.text().replaceFirst("\\.\\z", "");
        List<String> complaints = NameRules.dns1123Subdomain(name);
        if (address.empty()) {
            address.required("");
        } else if (!complaints.isEmpty()) {
            address.invalid(name, String.join(",", complaints));
        } else if (!name.contains(".")) {
            address.invalid(
                    name, "should be a domain with at least two segments separated by dots");
        } else {
            for (String label : name.split("\\.", -1)) {
                address.invalid(label, NameRules.dns1123Label(label));
            }
        }
    }

    private static void hints(Field hints, Function<String, List<String>> rule) {
        if (!hints.maxItems(MAX_HINTS)) {
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field hint : hints.items()) {
            hint.at("name").unique(names);
            hint.at("name").follows(rule);
        }
    }

    @Override
    public void validateUpdate(Field slice, ObjectNode old) {
        if (Semantic.equalIn("endpoints", slice.value(), old)) {
            // Unchanged endpoints aren't checked again.
            typeAndPorts(slice);
        } else {
            validate(slice);
        }
        slice.at("addressType").unchanged(old.path("addressType"));
    }

    @Override
    public List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        if (Trees.text(slice, "addressType").equals("FQDN")) {
            return old == null
                    ? List.of("spec.addressType: FQDN endpoints are deprecated")
                    : List.of();
        }
        // The controllers' addresses are well-formed, and there are very many.
        return CONTROLLERS.contains(Trees.text(slice, "metadata", "labels", MANAGED_BY))
                ? List.of()
                : Field.warnings(slice, EndpointSlices::warn);
    }

    private static void warn(Field slice) {
        for (Field endpoint : slice.at("endpoints").items()) {
            endpoint.at("addresses").items().forEach(AddressWarnings::ip);
        }
    }
}
