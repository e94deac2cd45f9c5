package io.jarnetes.apiserver.server.registry.networking;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.SelectorRules;
import io.jarnetes.kubemodel.syntax.AddressRange;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** NetworkPolicies: the peers and ports that may reach some Pods, or that those may reach. */
public final class NetworkPolicies implements Strategy {

    public static final Declaration KIND =
            Declaration.of("networking.k8s.io", "networkpolicies")
                    .generation(Generation.EXACT_BODY)
                    .strategy(_ -> new NetworkPolicies());

    private static final List<String> PROTOCOLS = List.of("TCP", "UDP", "SCTP");
    private static final List<String> TYPES = List.of("Ingress", "Egress");

    private NetworkPolicies() {}

    @Override
    public void validate(Field policy) {
        Field spec = policy.at("spec");
        SelectorRules.validate(spec.at("podSelector"));
        spec.at("ingress").items().forEach(rule -> rule(rule, "from"));
        spec.at("egress").items().forEach(rule -> rule(rule, "to"));
        Field types = spec.at("policyTypes");
        if (types.size() > TYPES.size()) {
            types.invalid("may not specify more than two policyTypes");
        } else {
            types.items().forEach(type -> type.alwaysOneOf(TYPES));
        }
    }

    private static void rule(Field rule, String peers) {
        rule.at("ports").items().forEach(NetworkPolicies::port);
        rule.at(peers).items().forEach(NetworkPolicies::peer);
    }

    private static void port(Field range) {
        range.at("protocol").optionalOneOf(PROTOCOLS);
        Field port = range.at("port");
        Field end = range.at("endPort");
        if (port.value().isNumber()) {
            port.port();
            if (end.set() && end.number() < port.number()) {
                end.invalid("must be greater than or equal to `port`");
            }
            end.whenSet(Field::port);
        } else {
            String why = port.set() ? "non-numeric" : "not specified";
            end.whenSet(_ -> end.invalid("may not be specified when `port` is " + why));
            port.ifSet(NameRules::portName);
        }
    }

    private static void peer(Field peer) {
        List<String> selectors = peer.setAmong(List.of("podSelector", "namespaceSelector"));
        selectors.forEach(name -> SelectorRules.validate(peer.at(name)));
        Field block = peer.at("ipBlock");
        block.whenSet(NetworkPolicies::block);
        if (selectors.isEmpty() && !block.set()) {
            peer.required("must specify a peer");
        } else if (!selectors.isEmpty() && block.set()) {
            peer.forbidden("may not specify both ipBlock and another peer");
        }
    }

    private static void block(Field block) {
        Field cidr = block.at("cidr");
        cidr.needed(AddressRules::cidr);
        if (!AddressRules.cidr(cidr.text()).isEmpty()) {
            return;
        }
        for (Field except : block.at("except").items()) {
            except.follows(AddressRules::cidr);
            if (AddressRules.cidr(except.text()).isEmpty()
                    && !AddressRange.parse(cidr.text())
                            .strictlyContains(AddressRange.parse(except.text()))) {
                except.invalid("must be a strict subset of `cidr`");
            }
        }
    }

    @Override
    public List<String> warnings(ObjectNode policy, @Nullable ObjectNode old) {
        return Field.warnings(policy, NetworkPolicies::warn);
    }

    private static void warn(Field policy) {
        policy.at("spec").at("ingress").items().forEach(rule -> warnOfBlocks(rule.at("from")));
        policy.at("spec").at("egress").items().forEach(rule -> warnOfBlocks(rule.at("to")));
    }

    private static void warnOfBlocks(Field peers) {
        for (Field peer : peers.items()) {
            AddressWarnings.cidr(peer.at("ipBlock").at("cidr"));
            peer.at("ipBlock").at("except").items().forEach(AddressWarnings::cidr);
        }
    }
}
