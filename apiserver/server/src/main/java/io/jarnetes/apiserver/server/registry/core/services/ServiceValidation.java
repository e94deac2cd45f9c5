package io.jarnetes.apiserver.server.registry.core.services;

import static io.jarnetes.apiserver.server.registry.core.services.Services.clusterIp;
import static io.jarnetes.apiserver.server.registry.core.services.Services.type;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.AddressRules;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.LoadBalancerStatus;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The rules of Services ({@code pkg/apis/core/validation}, ValidateService). */
final class ServiceValidation {

    private static final List<String> TYPES =
            List.of("ClusterIP", "ExternalName", "LoadBalancer", "NodePort");
    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");

    private ServiceValidation() {}

    static void validate(ObjectNode service, FieldErrors errors) {
        JsonNode spec = service.path("spec");
        String type = type(spec);
        Field whole = Field.of(service, errors);
        ServiceExtras.topology(whole.at("metadata").at("annotations"));
        boolean headless = clusterIp(spec).equals("None");
        if (spec.path("ports").isEmpty() && !headless && !type.equals("ExternalName")) {
            errors.required("spec.ports", "");
        }
        if (type.equals("ExternalName")) {
            externalName(spec, errors);
        } else if (headless && ServiceFields.external(spec)) {
            errors.invalid(
                    "spec.clusterIPs[0]",
                    "None",
                    "may not be set to 'None' for " + type + " services");
        }
        ports(spec, errors);
        String affinity = spec.path("sessionAffinity").asString("");
        if (affinity.isEmpty()) {
            errors.required("spec.sessionAffinity", "");
        } else if (!affinity.equals("None") && !affinity.equals("ClientIP")) {
            errors.notSupported("spec.sessionAffinity", affinity, List.of("ClientIP", "None"));
        }
        ServiceExtras.affinity(spec, errors);
        MetaValidation.labels(Trees.map(spec.path("selector")), "spec.selector", errors);
        whole.at("spec").at("externalIPs").items().forEach(ServiceValidation::externalIp);
        if (!TYPES.contains(type)) {
            errors.notSupported("spec.type", type, TYPES);
        }
        if (type.equals("ClusterIP")) {
            noNodePorts(spec, errors);
        }
        sourceRanges(whole, type);
        ServiceExtras.balancer(spec, type, errors);
        traffic(spec, type, errors);
        ServiceExtras.traffic(spec, errors);
    }

    private static void externalName(JsonNode spec, FieldErrors errors) {
        for (String field : List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy")) {
            if (spec.path(field).isString() || !spec.path(field).isEmpty()) {
                errors.forbidden("spec." + field, "may not be set for ExternalName services");
            }
        }
        String name = spec.path("externalName").asString("");
        if (name.isEmpty()) {
            errors.required("spec.externalName", "");
        } else {
            String host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
            errors.invalid("spec.externalName", host, NameRules.dns1123Subdomain(host));
        }
    }

    private static void ports(JsonNode spec, FieldErrors errors) {
        Set<String> names = new HashSet<>();
        Set<String> numbers = new HashSet<>();
        int count = spec.path("ports").size();
        int i = 0;
        for (JsonNode port : spec.path("ports")) {
            String at = "spec.ports[" + i++ + "]";
            String name = port.path("name").asString("");
            if (name.isEmpty()) {
                if (count > 1) {
                    errors.required(at + ".name", "");
                }
            } else {
                errors.invalid(at + ".name", name, NameRules.dns1123Label(name));
                if (!names.add(name)) {
                    errors.duplicate(at + ".name", name);
                }
            }
            int number = port.path("port").asInt(0);
            if (number < 1 || number > 65_535) {
                errors.invalid(at + ".port", number, NameRules.range(1, 65_535));
            }
            String protocol = port.path("protocol").asString("");
            if (protocol.isEmpty()) {
                errors.required(at + ".protocol", "");
            } else if (!PROTOCOLS.contains(protocol)) {
                errors.notSupported(at + ".protocol", protocol, PROTOCOLS);
            }
            targetPort(port.path("targetPort"), at + ".targetPort", errors);
            ServiceExtras.appProtocol(port, at, errors);
        }
        int k = 0;
        Set<String> nodePorts = new HashSet<>();
        for (JsonNode port : spec.path("ports")) {
            String at = "spec.ports[" + k++ + "].nodePort";
            int number = port.path("nodePort").asInt(0);
            if (number != 0 && !nodePorts.add(port.path("protocol").asString("") + number)) {
                errors.duplicate(at, number);
            }
        }
        int j = 0;
        for (JsonNode port : spec.path("ports")) {
            String at = "spec.ports[" + j++ + "]";
            String protocol = port.path("protocol").asString("");
            int number = port.path("port").asInt(0);
            if (!numbers.add(protocol + number)) {
                errors.duplicate(at, goPort(protocol, number));
            }
        }
    }

    /** A port as upstream prints the Go struct; only protocol and port are set. */
    private static ObjectNode goPort(String protocol, int number) {
        ObjectNode port = Trees.object();
        port.put("Name", "");
        port.put("Protocol", protocol);
        port.putNull("AppProtocol");
        port.put("Port", number);
        port.put("TargetPort", 0);
        port.put("NodePort", 0);
        return port;
    }

    private static void targetPort(JsonNode target, String at, FieldErrors errors) {
        if (target.isNumber()) {
            errors.invalid(at, target, NameRules.portNumber(target.asLong()));
        } else if (target.isString()) {
            errors.invalid(at, target, NameRules.portName(target.asString()));
        }
    }

    private static void externalIp(Field ip) {
        if (AddressRules.ip(ip.text()).isEmpty()) {
            AddressRules.reachable(ip);
        } else {
            ip.follows(AddressRules::ip);
        }
    }

    private static void noNodePorts(JsonNode spec, FieldErrors errors) {
        int i = 0;
        for (JsonNode port : spec.path("ports")) {
            if (port.path("nodePort").asInt(0) != 0) {
                errors.forbidden(
                        "spec.ports[" + i + "].nodePort",
                        "may not be used when `type` is 'ClusterIP'");
            }
            i++;
        }
    }

    /** The annotation is older than the field, and counts only without it. */
    private static void sourceRanges(Field service, String type) {
        Field field =
                service.at("spec")
                        .at("loadBalancerSourceRanges")
                        .called("spec.LoadBalancerSourceRanges");
        Field annotation =
                service.at("metadata")
                        .at("annotations")
                        .key("service.beta.kubernetes.io/load-balancer-source-ranges");
        Field ranges = field.empty() ? annotation : field;
        if (ranges.set() && !type.equals("LoadBalancer")) {
            ranges.forbidden("may only be used when `type` is 'LoadBalancer'");
        }
        field.items().forEach(each -> sourceRange(each, each.text()));
        if (field.empty() && !annotation.text().isBlank()) {
            for (String each : annotation.text().split(",", -1)) {
                sourceRange(annotation, each);
            }
        }
    }

    private static void sourceRange(Field at, String range) {
        at.errors().invalid(at.path(), range.strip(), AddressRules.cidr(range.strip()));
    }

    private static void traffic(JsonNode spec, String type, FieldErrors errors) {
        String policy = spec.path("externalTrafficPolicy").asString("");
        boolean external = ServiceFields.external(spec);
        if (!ServiceFields.reachable(spec)) {
            if (!policy.isEmpty()) {
                errors.invalid(
                        "spec.externalTrafficPolicy",
                        policy,
                        "may only be set for externally-accessible services");
            }
        } else if (policy.isEmpty() && external) {
            errors.required("spec.externalTrafficPolicy", "");
        } else if (!policy.isEmpty() && !policy.equals("Cluster") && !policy.equals("Local")) {
            errors.notSupported("spec.externalTrafficPolicy", policy, List.of("Cluster", "Local"));
        }
        String internal = spec.path("internalTrafficPolicy").asString("");
        if (!spec.has("internalTrafficPolicy")) {
            if (external || type.equals("ClusterIP")) {
                errors.required("spec.internalTrafficPolicy", "");
            }
        } else if (!internal.equals("Cluster") && !internal.equals("Local")) {
            errors.notSupported(
                    "spec.internalTrafficPolicy", internal, List.of("Cluster", "Local"));
        }
    }

    static void validateUpdate(ObjectNode service, ObjectNode old, FieldErrors errors) {
        JsonNode spec = service.path("spec");
        JsonNode before = old.path("spec");
        if (ServiceFields.needsClusterIp(spec) && ServiceFields.needsClusterIp(before)) {
            IpFamilies.validateUpdate(new Field(spec, "spec", errors), before);
        }
        if (type(spec).equals("LoadBalancer")
                && type(before).equals("LoadBalancer")
                && !ServiceFields.same(spec, before, "loadBalancerClass")) {
            errors.invalid(
                    "spec.loadBalancerClass",
                    spec.get("loadBalancerClass"),
                    "may not change once set");
        }
        if (ServiceFields.healthChecked(spec)
                && ServiceFields.healthChecked(before)
                && spec.path("healthCheckNodePort").asInt(0)
                        != before.path("healthCheckNodePort").asInt(0)) {
            errors.forbidden("spec.healthCheckNodePort", "field is immutable");
        }
        validate(service, errors);
    }

    static void validateStatus(ObjectNode service, ObjectNode old, FieldErrors errors) {
        JsonNode ingress = service.path("status").path("loadBalancer").path("ingress");
        String at = "status.loadBalancer.ingress";
        if (!type(service.path("spec")).equals("LoadBalancer")) {
            if (!ingress.isEmpty()) {
                errors.forbidden(at, "may only be used when `spec.type` is 'LoadBalancer'");
            }
            return;
        }
        LoadBalancerStatus.validate(ingress, at, true, errors);
    }
}
