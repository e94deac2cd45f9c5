package io.jarnetes.apiserver.server.registry.discovery;

import io.jarnetes.apiserver.server.errors.FieldError;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.EndpointRules;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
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
    private static final int MAX_ADDRESSES = 100;
    private static final int MAX_HINTS = 8;

    private static final List<String> SLICE_CONTROLLERS =
            List.of("endpointslice-controller.k8s.io", "endpointslicemirroring-controller.k8s.io");

    private EndpointSlices() {}

    @Override
    public void validate(Field object) {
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

    @Override
    public List<String> warnings(ObjectNode slice, @Nullable ObjectNode old) {
        if (slice.path("addressType").asString("").equals("FQDN")) {
            return old == null
                    ? List.of("spec.addressType: FQDN endpoints are deprecated")
                    : List.of();
        }
        List<String> warnings = new ArrayList<>();
        if (!EndpointRules.madeBy(
                slice, "endpointslice.kubernetes.io/managed-by", SLICE_CONTROLLERS)) {
            JsonNode endpoints = slice.path("endpoints");
            for (int i = 0; i < endpoints.size(); i++) {
                String at = "endpoints[" + i + "].addresses";
                AddressWarnings.ips(endpoints.path(i).path("addresses"), at, warnings);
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
            port.at("protocol").givenOneOf(EndpointRules.PROTOCOLS);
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

    @Override
    public void validateUpdate(Field object, ObjectNode old) {
        if (Semantic.equalIn("endpoints", object.value(), old)) {
            // Unchanged endpoints aren't checked again.
            ObjectNode without = ((ObjectNode) object.value()).deepCopy();
            without.remove("endpoints");
            validate(new Field(without, object.path(), object.errors()));
        } else {
            validate(object);
        }
        object.at("addressType").unchanged(old.path("addressType"));
    }
}
