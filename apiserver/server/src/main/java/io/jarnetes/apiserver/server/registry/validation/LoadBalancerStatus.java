package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** The addresses of a load balancer in the status of a Service or Ingress. */
public final class LoadBalancerStatus {

    private static final List<String> MODES = List.of("Proxy", "VIP");

    private LoadBalancerStatus() {}

    /**
     * @param at the path of the list
     * @param modes whether addresses have an ipMode, as in Services
     */
    public static void validate(JsonNode ingress, String at, boolean modes, FieldErrors errors) {
        for (int i = 0; i < ingress.size(); i++) {
            JsonNode point = ingress.path(i);
            String path = at + "[" + i + "]";
            String ip = point.path("ip").asString("");
            if (!ip.isEmpty()) {
                errors.invalid(path + ".ip", ip, AddressRules.ip(ip));
            }
            if (modes) {
                mode(point, path + ".ipMode", !ip.isEmpty(), errors);
            }
            String host = point.path("hostname").asString("");
            if (!host.isEmpty()) {
                errors.invalid(path + ".hostname", host, NameRules.dns1123Subdomain(host));
                if (IpAddress.sloppy(host) != null) {
                    errors.invalid(
                            path + ".hostname", host, "must be a DNS name, not an IP address");
                }
            }
        }
    }

    private static void mode(JsonNode point, String path, boolean hasIp, FieldErrors errors) {
        String mode = point.path("ipMode").asString("");
        if (!point.hasNonNull("ipMode")) {
            if (hasIp) {
                errors.required(path, "must be specified when `ip` is set");
            }
        } else if (!hasIp) {
            errors.forbidden(path, "may not be specified when `ip` is not set");
        } else if (!MODES.contains(mode)) {
            errors.notSupported(path, mode, MODES);
        }
    }

    public static List<String> warnings(JsonNode object) {
        List<String> warnings = new ArrayList<>();
        int i = 0;
        for (JsonNode point : Trees.at(object, "status", "loadBalancer", "ingress")) {
            String at = "status.loadBalancer.ingress[" + i++ + "]";
            warnings.addAll(AddressWarnings.ip(at, Trees.text(point, "ip")));
        }
        return warnings;
    }
}
