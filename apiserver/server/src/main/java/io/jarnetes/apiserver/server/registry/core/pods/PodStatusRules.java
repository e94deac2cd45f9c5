package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The rules for the status that a kubelet reports for a pod. */
final class PodStatusRules {

    private static final List<String> OWN_CONDITIONS =
            List.of("PodScheduled", "Ready", "Initialized");

    private PodStatusRules() {}

    /** Checks a pod's new status against the old one. */
    static void validate(Field pod, JsonNode old) {
        PodAnnotations.validateUpdate(pod, old);
        Field status = pod.at("status");
        for (Field condition : status.at("conditions").items()) {
            generation(condition);
            Field type = condition.at("type");
            if (!OWN_CONDITIONS.contains(type.text())) {
                type.called(condition.path() + ".Type").follows(NameRules::qualifiedName);
            }
        }
        nomination(status.at("nominatedNodeName"), old);
        generation(status);
        status.at("qosClass").unchanged(old.path("status").path("qosClass"));
        ContainerStatusRules.transitions(status, old);
        PodClaims.ofStatus(status, pod.at("spec").value());
        addresses(status.at("podIPs"), "PodIP", old.path("status").path("podIPs"));
        Field hosts = status.at("hostIPs");
        Field first = hosts.item(0).at("ip");
        if (!hosts.empty() && !first.text().equals(status.at("hostIP").text())) {
            first.invalid("must be equal to `hostIP`");
        }
        addresses(hosts, "HostIP", old.path("status").path("hostIPs"));
        ContainerStatusRules.validate(status, pod.at("spec").value());
    }

    private static void generation(Field owner) {
        if (owner.at("observedGeneration").number() < 0) {
            owner.at("observedGeneration").invalid("must be a non-negative integer");
        }
    }

    private static void nomination(Field node, JsonNode old) {
        if (node.empty() || node.text().equals(Trees.text(old, "status", "nominatedNodeName"))) {
            return;
        }
        node.follows(NameRules::dns1123Subdomain);
        if (!Trees.text(old, "spec", "nodeName").isEmpty()) {
            node.forbidden("may not be set on pods that are already bound to a node");
        }
    }

    private static void addresses(Field ips, String type, JsonNode before) {
        if (ips.value().equals(before)) {
            return;
        }
        ips.items().forEach(each -> each.at("ip").called(each.path()).follows(AddressRules::ip));
        if (!AddressRules.onePerFamily(Trees.all(ips.value(), each -> Trees.text(each, "ip")))) {
            ips.invalidAs(type, "may specify no more than one IP for each IP family");
        }
    }
}
