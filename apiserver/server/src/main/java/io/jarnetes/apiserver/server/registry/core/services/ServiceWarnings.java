package io.jarnetes.apiserver.server.registry.core.services;

import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.AddressWarnings;
import io.jarnetes.apiserver.server.registry.validation.Field;
import java.util.List;

/** Warnings about the fields of a Service that are deprecated, ignored or oddly spelled. */
final class ServiceWarnings {

    static final String HINTS = "service.kubernetes.io/topology-aware-hints";
    static final String TOPOLOGY_MODE = "service.kubernetes.io/topology-mode";

    private ServiceWarnings() {}

    static void warn(Field service) {
        // Most of upstream's texts don't have the form "path: detail".
        FieldErrors found = service.errors();
        Field spec = service.at("spec");
        boolean external = spec.at("type").text().equals("ExternalName");
        boolean headless = !external && spec.at("clusterIP").text().equals("None");
        boolean addresses = !spec.at("externalIPs").empty();
        if (service.at("metadata").at("annotations").key(HINTS).set()) {
            found.warn(
                    "annotation %s is deprecated, please use %s instead"
                            .formatted(HINTS, TOPOLOGY_MODE));
        }
        if (headless) {
            ignoredIfHeadless(spec);
        } else {
            spec.at("clusterIPs").items().forEach(AddressWarnings::ip);
        }
        spec.at("externalIPs").items().forEach(AddressWarnings::ip);
        if (addresses && !headless && !external) {
            found.warn(
                    "spec.externalIPs is deprecated and may no longer be implemented in some clusters");
        }
        AddressWarnings.ip(spec.at("loadBalancerIP"));
        spec.at("loadBalancerSourceRanges").items().forEach(AddressWarnings::cidr);
        if (external && addresses) {
            found.warn("spec.externalIPs is ignored when spec.type is \"ExternalName\"");
        }
        if (!external && !spec.at("externalName").empty()) {
            found.warn("spec.externalName is ignored when spec.type is not \"ExternalName\"");
        }
        Field distribution = spec.at("trafficDistribution");
        if (distribution.text().equals("PreferClose")) {
            distribution.warn("\"PreferClose\" is deprecated; use \"PreferSameZone\"");
        }
    }

    private static void ignoredIfHeadless(Field spec) {
        for (String name : List.of("loadBalancerIP", "externalIPs")) {
            if (!spec.at(name).empty()) {
                spec.errors().warn("spec." + name + " is ignored for headless services");
            }
        }
        Field affinity = spec.at("sessionAffinity");
        if (affinity.set() && !affinity.text().equals("None")) {
            spec.errors().warn("spec.SessionAffinity is ignored for headless services");
        }
    }
}
