package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** What Services use of a quota: themselves, node ports and load balancers. */
final class ServiceUsage extends QuotaUsage {

    private static final Set<String> LIMITS =
            Set.of("count/services", "services", "services.nodeports", "services.loadbalancers");

    ServiceUsage() {
        super("services");
    }

    /** An update may change the service's type. */
    @Override
    public boolean chargedAt(String subresource, ObjectNode object, @Nullable ObjectNode old) {
        return subresource.isEmpty();
    }

    @Override
    boolean counts(String limit) {
        return LIMITS.contains(limit);
    }

    @Override
    public Map<String, Quantity> of(ObjectNode service) {
        Map<String, Quantity> used = super.of(service);
        String type = Trees.text(service, "spec", "type");
        boolean balanced = type.equals("LoadBalancer");
        if (balanced || type.equals("NodePort")) {
            boolean chosen =
                    balanced
                            && Trees.find(service, "spec", "allocateLoadBalancerNodePorts") != null
                            && !Trees.flag(service, "spec", "allocateLoadBalancerNodePorts");
            long ports =
                    Trees.items(service, "spec", "ports").stream()
                            .filter(port -> !chosen || Trees.number(port, 0, "nodePort") != 0)
                            .count();
            used.put("services.nodeports", Quantity.of(ports));
        }
        if (balanced) {
            used.put("services.loadbalancers", ONE);
        }
        return used;
    }
}
