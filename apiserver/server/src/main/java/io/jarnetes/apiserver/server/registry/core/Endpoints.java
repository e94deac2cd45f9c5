package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Endpoints: the older form of a Service's addresses. */
public final class Endpoints implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "endpoints")
                    .prefixInUpdates()
                    .createOnUpdate()
                    .strategy(_ -> new Endpoints());

    public static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");

    private static final String MANAGED_BY = "endpoints.kubernetes.io/managed-by";

    private Endpoints() {}

    @Override
    public void validate(Field object) {
        for (Field subset : object.at("subsets").items()) {
            if (addresses(subset).isEmpty()) {
                subset.required("must specify `addresses` or `notReadyAddresses`");
            }
            addresses(subset).forEach(Endpoints::address);
            boolean named = subset.at("ports").size() > 1;
            subset.at("ports").items().forEach(port -> port(port, named));
        }
    }

    private static List<Field> addresses(Field subset) {
        List<Field> addresses = subset.at("addresses").items();
        addresses.addAll(subset.at("notReadyAddresses").items());
        return addresses;
    }

    private static void address(Field address) {
        address.at("ip").follows(AddressRules::ip);
        address.at("hostname").unlessEmpty(NameRules::dns1123Label);
        address.at("nodeName").ifSet(NameRules::dns1123Subdomain);
        AddressRules.reachable(address.at("ip"));
    }

    private static void port(Field port, boolean named) {
        if (named) {
            port.at("name").needed();
        }
        port.at("name").unlessEmpty(NameRules::dns1123Label);
        port.at("port").port();
        port.at("protocol").nonEmptyOneOf(PROTOCOLS);
        port.at("appProtocol").ifSet(NameRules::qualifiedName);
    }

    /** Skips the controller's addresses: they are well-formed, and there are very many. */
    @Override
    public List<String> warnings(ObjectNode object, @Nullable ObjectNode old) {
        return Trees.text(object, "metadata", "labels", MANAGED_BY).equals("endpoint-controller")
                ? List.of()
                : Field.warnings(object, Endpoints::warn);
    }

    private static void warn(Field object) {
        for (Field subset : object.at("subsets").items()) {
            addresses(subset).forEach(address -> AddressWarnings.ip(address.at("ip")));
        }
    }
}
