package io.jarnetes.apiserver.server.registry.rules;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.tree.Semantic;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Endpoints and EndpointSlices. */
final class EndpointKinds {

    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");
    private static final int MAX_ENDPOINTS = 1000;
    private static final int MAX_PORTS = 20_000;
    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_HINTS = 8;

    private static final List<String> SLICE_CONTROLLERS =
            List.of("endpointslice-controller.k8s.io", "endpointslicemirroring-controller.k8s.io");
    private static final List<String> ENDPOINTS_CONTROLLER = List.of("endpoint-controller");

    private EndpointKinds() {}

    static void endpoints(Field object) {
        for (Field subset : object.at("subsets").items()) {
            if (subset.at("addresses").empty() && subset.at("notReadyAddresses").empty()) {
                subset.required("must specify `addresses` or `notReadyAddresses`");
            }
            subset.at("addresses").items().forEach(EndpointKinds::address);
            subset.at("notReadyAddresses").items().forEach(EndpointKinds::address);
            boolean named = subset.at("ports").value().size() > 1;
            subset.at("ports").items().forEach(port -> port(port, named));
        }
    }

    private static void address(Field address) {
        address.at("ip").follows(AddressRules::ip);
        if (!address.at("hostname").empty()) {
            address.at("hostname").follows(NameRules::dns1123Label);
        }
        if (address.at("nodeName").set()) {
            address.at("nodeName").follows(NameRules::dns1123Subdomain);
        }
        AddressRules.reachable(address.at("ip"));
    }

    private static void port(Field port, boolean named) {
        Field name = port.at("name");
        if (!name.empty()) {
            name.follows(NameRules::dns1123Label);
        } else if (named) {
            name.required("");
        }
        port.at("port").port();
        port.at("protocol").oneOf(PROTOCOLS);
        if (port.at("appProtocol").set()) {
            port.at("appProtocol").follows(NameRules::qualifiedName);
        }
    }

    static void slice(Field object) {
        Field type = object.at("addressType");
        type.oneOf(List.of("FQDN", "IPv4", "IPv6"));
        slicePorts(object.at("ports"));
        Field endpoints = object.at("endpoints");
        if (endpoints.value().size() > MAX_ENDPOINTS) {
            endpoints
                    .errors()
                    .add(
                            FieldError.tooMany(
                                    endpoints.path(), endpoints.value().size(), MAX_ENDPOINTS));
            return;
        }
        endpoints.items().forEach(endpoint -> endpoint(endpoint, type.text()));
    }

    static List<String> sliceWarnings(JsonNode slice, @Nullable JsonNode old) {
        if (slice.path("addressType").asString("").equals("FQDN")) {
            return old == null
                    ? List.of("spec.addressType: FQDN endpoints are deprecated")
                    : List.of();
        }
        List<String> warnings = new ArrayList<>();
        if (!madeBy(slice, "endpointslice.kubernetes.io/managed-by", SLICE_CONTROLLERS)) {
            JsonNode endpoints = slice.path("endpoints");
            for (int i = 0; i < endpoints.size(); i++) {
                String at = "endpoints[" + i + "].addresses";
                AddressWarnings.ips(endpoints.path(i).path("addresses"), at, warnings);
            }
        }
        return warnings;
    }

    /**
     * Whether one of these controllers maintains the object. Its addresses aren't checked for
     * warnings then: they are well-formed, and there are very many.
     */
    private static boolean madeBy(JsonNode object, String label, List<String> controllers) {
        JsonNode labels = object.path("metadata").path("labels");
        return controllers.contains(labels.path(label).asString(""));
    }

    static List<String> endpointsWarnings(JsonNode object) {
        List<String> warnings = new ArrayList<>();
        if (!madeBy(object, "endpoints.kubernetes.io/managed-by", ENDPOINTS_CONTROLLER)) {
            JsonNode subsets = object.path("subsets");
            for (int i = 0; i < subsets.size(); i++) {
                for (String list : List.of("addresses", "notReadyAddresses")) {
                    String at = "subsets[" + i + "]." + list;
                    AddressWarnings.ips(subsets.path(i).path(list), "ip", at, warnings);
                }
            }
        }
        return warnings;
    }

    private static void slicePorts(Field ports) {
        if (ports.value().size() > MAX_PORTS) {
            ports.errors().add(FieldError.tooMany(ports.path(), ports.value().size(), MAX_PORTS));
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field port : ports.items()) {
            Field name = port.at("name");
            if (!name.empty()) {
                name.follows(NameRules::dns1123Label);
            }
            if (!names.add(name.text())) {
                name.errors().duplicate(name.path(), name.text());
            }
            port.at("protocol").givenOneOf(PROTOCOLS);
            if (port.at("appProtocol").set()) {
                port.at("appProtocol").follows(NameRules::qualifiedName);
            }
        }
    }

    private static void endpoint(Field endpoint, String type) {
        Field addresses = endpoint.at("addresses");
        int size = addresses.value().size();
        if (size == 0) {
            addresses.required("must contain at least 1 address");
        } else if (size > MAX_ADDRESSES) {
            addresses.errors().add(FieldError.tooMany(addresses.path(), size, MAX_ADDRESSES));
        }
        for (Field address : addresses.items()) {
            switch (type) {
                case "IPv4", "IPv6" -> ofFamily(address, addresses.path(), type);
                case "FQDN" -> domain(address);
                default -> {}
            }
        }
        if (endpoint.at("nodeName").set()) {
            endpoint.at("nodeName").follows(NameRules::dns1123Subdomain);
        }
        if (endpoint.at("hostname").set()) {
            endpoint.at("hostname").follows(NameRules::dns1123Label);
        }
        hints(endpoint.at("hints").at("forZones"), NameRules::labelValue);
        hints(endpoint.at("hints").at("forNodes"), NameRules::dns1123Subdomain);
    }

    private static void domain(Field address) {
        String name = address.text().replaceFirst("\\.\\z", "");
        List<String> complaints = NameRules.dns1123Subdomain(name);
        if (address.empty()) {
            address.required("");
        } else if (!complaints.isEmpty()) {
            address.errors().invalid(address.path(), name, String.join(",", complaints));
        } else if (!name.contains(".")) {
            address.errors()
                    .invalid(
                            address.path(),
                            name,
                            "should be a domain with at least two segments separated by dots");
        } else {
            for (String label : name.split("\\.", -1)) {
                address.errors().invalid(address.path(), label, NameRules.dns1123Label(label));
            }
        }
    }

    private static void hints(Field hints, Function<String, List<String>> rule) {
        if (hints.value().size() > MAX_HINTS) {
            hints.errors().add(FieldError.tooMany(hints.path(), hints.value().size(), MAX_HINTS));
            return;
        }
        Set<String> names = new HashSet<>();
        for (Field hint : hints.items()) {
            if (!names.add(hint.at("name").text())) {
                hint.at("name").duplicate();
            }
            hint.at("name").follows(rule);
        }
    }

    private static void ofFamily(Field address, String list, String type) {
        List<String> complaints =
                type.equals("IPv6")
                        ? AddressRules.canonicalIp(address.text())
                        : AddressRules.ip(address.text());
        if (!complaints.isEmpty()) {
            address.follows(text -> complaints);
            return;
        }
        if (address.text().contains(":") != type.equals("IPv6")) {
            address.called(list).invalid("must be an " + type + " address");
        }
        AddressRules.reachable(address);
    }

    static void sliceUpdate(Field object, JsonNode old) {
        if (Semantic.equalIn("endpoints", object.value(), old)) {
            // Unchanged endpoints aren't checked again.
            ObjectNode without = ((ObjectNode) object.value()).deepCopy();
            without.remove("endpoints");
            slice(new Field(without, object.path(), object.errors()));
        } else {
            slice(object);
        }
        object.at("addressType").unchanged(old.path("addressType"));
    }
}
