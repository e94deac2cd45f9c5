package io.jarnetes.apiserver.server.registry.validation;

import io.jarnetes.kubemodel.syntax.IpAddress;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;

/** The addresses of a load balancer in the status of a Service or Ingress. */
public final class LoadBalancerStatus {

    private static final List<String> MODES = List.of("Proxy", "VIP");

    private LoadBalancerStatus() {}

    /**
     * @param ingress the list of addresses
     * @param modes whether addresses have an ipMode, as in Services
     */
    public static void validate(Field ingress, boolean modes) {
        for (Field point : ingress.items()) {
            point.at("ip").unlessEmpty(AddressRules::ip);
            if (modes) {
                mode(point.at("ipMode"), !point.at("ip").empty());
            }
            Field host = point.at("hostname");
            host.unlessEmpty(NameRules::dns1123Subdomain);
            if (IpAddress.sloppy(host.text()) != null) {
                host.invalid("must be a DNS name, not an IP address");
            }
        }
    }

    private static void mode(Field mode, boolean hasIp) {
        if (!hasIp) {
            mode.forbiddenIfSet("may not be specified when `ip` is not set");
        } else if (mode.set()) {
            mode.optionalOneOf(MODES);
        } else {
            mode.required("must be specified when `ip` is set");
        }
    }

    /** Warns of the addresses in a whole Service or Ingress. */
    public static void warn(Field object) {
        for (Field point : object.at("status").at("loadBalancer").at("ingress").items()) {
            AddressWarnings.ip(point.at("ip").called(point.path()));
        }
    }
}
