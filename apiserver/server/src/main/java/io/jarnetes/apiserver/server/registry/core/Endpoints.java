package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Endpoints: the older form of a Service's addresses. */
public final class Endpoints implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "endpoints")
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new Endpoints());

    private static final List<String> ENDPOINTS_CONTROLLER = List.of("endpoint-controller");

    private Endpoints() {}

    @Override
    public void validate(Field object) {
        for (Field subset : object.at("subsets").items()) {
            if (subset.at("addresses").empty() && subset.at("notReadyAddresses").empty()) {
                subset.required("must specify `addresses` or `notReadyAddresses`");
            }
            subset.at("addresses").items().forEach(Endpoints::address);
            subset.at("notReadyAddresses").items().forEach(Endpoints::address);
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
        port.at("protocol").oneOf(EndpointRules.PROTOCOLS);
        if (port.at("appProtocol").set()) {
            port.at("appProtocol").follows(NameRules::qualifiedName);
        }
    }

    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        List<String> warnings = new ArrayList<>();
        if (!EndpointRules.madeBy(
                object, "endpoints.kubernetes.io/managed-by", ENDPOINTS_CONTROLLER)) {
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
}
