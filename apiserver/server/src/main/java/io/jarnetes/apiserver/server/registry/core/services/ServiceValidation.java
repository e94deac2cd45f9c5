package io.jarnetes.apiserver.server.registry.core.services;

import static io.jarnetes.apiserver.server.registry.core.services.Services.type;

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
    private static final List<String> TRAFFIC_POLICIES = List.of("Cluster", "Local");
    private static final List<String> DISTRIBUTIONS =
            List.of("PreferClose", "PreferSameZone", "PreferSameNode");
    private static final String ONLY_BALANCERS = "may only be used when `type` is 'LoadBalancer'";
    private static final int MAX_AFFINITY_SECONDS = 86_400;

    private ServiceValidation() {}

    static void validate(Field service) {
        Field spec = service.at("spec");
        String type = type(spec.value());
        topology(service.at("metadata").at("annotations"));
        if (type.equals("ExternalName")) {
            externalName(spec);
        } else if (!spec.at("clusterIP").text().equals("None")) {
            spec.at("ports").needed();
        } else if (ServiceFields.external(spec.value())) {
            Field first = spec.at("clusterIPs").item(0);
            first.invalid("None", "may not be set to 'None' for " + type + " services");
        }
        ports(spec.at("ports").items());
        affinity(spec.at("sessionAffinity"), spec.at("sessionAffinityConfig"));
        MetaValidation.labels(spec.at("selector"));
        spec.at("externalIPs").items().forEach(ServiceValidation::externalIp);
        spec.at("type").optionalOneOf(TYPES);
        for (Field port : spec.at("ports").items()) {
            if (type.equals("ClusterIP") && port.at("nodePort").number() != 0) {
                port.at("nodePort").forbidden("may not be used when `type` is 'ClusterIP'");
            }
        }
        sourceRanges(service, type);
        balancer(spec, type);
        trafficPolicies(spec, type);
        healthCheck(spec);
        spec.at("trafficDistribution").optionalOneOf(DISTRIBUTIONS);
    }

    private static void topology(Field annotations) {
        Field mode = annotations.key(ServiceWarnings.TOPOLOGY_MODE);
        Field hints = annotations.key(ServiceWarnings.HINTS);
        if (mode.set() && hints.set() && !mode.text().equals(hints.text())) {
            mode.invalid(
                    "must match annotations["
                            + ServiceWarnings.HINTS
                            + "] when both are specified");
        }
    }

    private static void externalName(Field spec) {
        String why = "may not be set for ExternalName services";
        spec.at("clusterIPs").forbiddenUnlessEmpty(why);
        spec.at("ipFamilies").forbiddenUnlessEmpty(why);
        spec.at("ipFamilyPolicy").forbiddenIfSet(why);
        Field field = spec.at("externalName");
        String name = field.text();
        if (name.isEmpty()) {
            field.required("");
        } else {
            String host = name.endsWith(".") ? name.substring(0, name.length() - 1) : name;
            field.invalid(host, NameRules.dns1123Subdomain(host));
        }
    }

    private static void ports(List<Field> ports) {
        Set<String> names = new HashSet<>();
        ports.forEach(port -> port(port, ports.size() > 1, names));
        Set<String> nodePorts = new HashSet<>();
        for (Field port : ports) {
            long number = port.at("nodePort").number();
            if (number != 0 && !nodePorts.add(port.at("protocol").text() + number)) {
                port.at("nodePort").duplicate();
            }
        }
        Set<String> numbers = new HashSet<>();
        for (Field port : ports) {
            String protocol = port.at("protocol").text();
            long number = port.at("port").number();
            if (!numbers.add(protocol + number)) {
                port.duplicate(goPort(protocol, number));
            }
        }
    }

    private static void port(Field port, boolean needsName, Set<String> names) {
        Field name = port.at("name");
        if (!name.empty()) {
            name.follows(NameRules::dns1123Label);
            name.unique(names);
        } else if (needsName) {
            name.required("");
        }
        port.at("port").port();
        port.at("protocol").nonEmptyOneOf(PROTOCOLS);
        Field target = port.at("targetPort");
        if (target.value().isNumber()) {
            target.port();
        } else {
            target.ifSet(NameRules::portName);
        }
        port.at("appProtocol").ifSet(NameRules::qualifiedName);
    }

    /** A port as upstream prints the Go struct; only protocol and port are set. */
    private static ObjectNode goPort(String protocol, long number) {
        ObjectNode port = Trees.object();
        port.put("Name", "");
        port.put("Protocol", protocol);
        port.putNull("AppProtocol");
        port.put("Port", number);
        port.put("TargetPort", 0);
        port.put("NodePort", 0);
        return port;
    }

    private static void affinity(Field affinity, Field config) {
        affinity.nonEmptyOneOf(List.of("ClientIP", "None"));
        Field seconds = config.at("clientIP").at("timeoutSeconds");
        if (affinity.text().equals("None")) {
            config.forbiddenIfSet("must not be set when session affinity is None");
        } else if (affinity.text().equals("ClientIP")
                && seconds.set()
                && (seconds.number() <= 0 || seconds.number() > MAX_AFFINITY_SECONDS)) {
            seconds.invalid("must be greater than 0 and less than " + MAX_AFFINITY_SECONDS);
        }
    }

    private static void externalIp(Field ip) {
        if (AddressRules.ip(ip.text()).isEmpty()) {
            AddressRules.reachable(ip);
        } else {
            ip.follows(AddressRules::ip);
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
            ranges.forbidden(ONLY_BALANCERS);
        }
        field.items().forEach(each -> sourceRange(each, each.text()));
        if (field.empty() && !annotation.text().isBlank()) {
            for (String each : annotation.text().split(",", -1)) {
                sourceRange(annotation, each);
            }
        }
    }

    private static void sourceRange(Field at, String range) {
        at.invalid(range.strip(), AddressRules.cidr(range.strip()));
    }

    private static void balancer(Field spec, String type) {
        if (type.equals("LoadBalancer")) {
            spec.at("loadBalancerClass").ifSet(NameRules::qualifiedName);
        } else {
            spec.at("allocateLoadBalancerNodePorts").forbiddenIfSet(ONLY_BALANCERS);
            spec.at("loadBalancerClass").forbiddenIfSet(ONLY_BALANCERS);
        }
    }

    private static void trafficPolicies(Field spec, String type) {
        Field policy = spec.at("externalTrafficPolicy");
        boolean external = ServiceFields.external(spec.value());
        if (!policy.empty() && !ServiceFields.reachable(spec.value())) {
            policy.invalid("may only be set for externally-accessible services");
        } else if (!policy.empty() || external) {
            policy.nonEmptyOneOf(TRAFFIC_POLICIES);
        }
        Field internal = spec.at("internalTrafficPolicy");
        if (internal.set() || external || type.equals("ClusterIP")) {
            internal.requiredOneOf(TRAFFIC_POLICIES);
        }
    }

    private static void healthCheck(Field spec) {
        Field port = spec.at("healthCheckNodePort");
        if (ServiceFields.healthChecked(spec.value())) {
            port.invalid(port.value(), NameRules.portNumber(port.number()));
        } else if (port.number() != 0) {
            port.invalid(
                    "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is"
                            + " 'Local'");
        }
    }

    static void validateUpdate(Field service, JsonNode old) {
        Field spec = service.at("spec");
        JsonNode now = spec.value();
        JsonNode before = old.path("spec");
        if (ServiceFields.needsClusterIp(now) && ServiceFields.needsClusterIp(before)) {
            IpFamilies.validateUpdate(spec, before);
        }
        if (type(now).equals("LoadBalancer")
                && type(before).equals("LoadBalancer")
                && !ServiceFields.same(now, before, "loadBalancerClass")) {
            spec.at("loadBalancerClass").invalid("may not change once set");
        }
        Field port = spec.at("healthCheckNodePort");
        if (ServiceFields.healthChecked(now)
                && ServiceFields.healthChecked(before)
                && port.number() != before.path("healthCheckNodePort").asInt(0)) {
            port.forbidden(Field.IMMUTABLE);
        }
        validate(service);
    }

    static void validateStatus(Field service) {
        Field ingress = service.at("status").at("loadBalancer").at("ingress");
        if (service.at("spec").at("type").text().equals("LoadBalancer")) {
            LoadBalancerStatus.validate(ingress, true);
        } else {
            ingress.forbiddenUnlessEmpty("may only be used when `spec.type` is 'LoadBalancer'");
        }
    }
}
