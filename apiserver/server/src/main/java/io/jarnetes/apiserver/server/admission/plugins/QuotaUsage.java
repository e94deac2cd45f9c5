package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.admission.Operation;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * What objects of a resource use of a quota (upstream's {@code quota.Evaluator}). This one counts
 * them; pods, services and claims have more to them.
 */
class QuotaUsage {

    static final Quantity ONE = Quantity.of(1);

    /** Resources that aren't stored, and events, which have never been counted. */
    private static final Set<String> IGNORED =
            Set.of(
                    "bindings",
                    "componentstatuses",
                    "events",
                    "events.events.k8s.io",
                    "tokenreviews.authentication.k8s.io",
                    "selfsubjectreviews.authentication.k8s.io",
                    "subjectaccessreviews.authorization.k8s.io",
                    "selfsubjectaccessreviews.authorization.k8s.io",
                    "localsubjectaccessreviews.authorization.k8s.io",
                    "selfsubjectrulesreviews.authorization.k8s.io");

    /** These may be limited by their plain names too. */
    private static final Set<String> SHORT_NAMES =
            Set.of("configmaps", "resourcequotas", "replicationcontrollers", "secrets");

    private final String resource;

    QuotaUsage(String resource) {
        this.resource = resource;
    }

    /**
     * @param resource plural and group, {@code deployments.apps}
     */
    static QuotaUsage of(String resource) {
        return switch (resource) {
            case "pods" -> new PodUsage();
            case "services" -> new ServiceUsage();
            case "persistentvolumeclaims" -> new ClaimUsage();
            default -> new QuotaUsage(resource);
        };
    }

    /** Whether a write can change what is used. */
    boolean handles(AdmissionAttributes attributes) {
        return attributes.subresource().isEmpty()
                && attributes.operation() == Operation.CREATE
                && !IGNORED.contains(resource);
    }

    /** The limits that apply to this resource. */
    List<String> counted(Collection<String> limits) {
        return limits.stream().filter(this::counts).toList();
    }

    boolean counts(String limit) {
        return limit.equals("count/" + resource)
                || limit.equals(resource) && SHORT_NAMES.contains(resource);
    }

    /** Requests and limits that the object must have because of a quota; empty for none. */
    String missing(Set<String> counted, ObjectNode object) {
        return "";
    }

    Map<String, Quantity> of(ObjectNode object) {
        return new TreeMap<>(Map.of("count/" + resource, ONE, resource, ONE));
    }

    /**
     * How much more an object uses than before; what hasn't grown is left out.
     *
     * @param old null for a new object
     */
    final Map<String, Quantity> growth(ObjectNode object, @Nullable ObjectNode old) {
        Map<String, Quantity> more = new TreeMap<>(of(object));
        if (old != null) {
            of(old).forEach((name, before) ->
                    more.computeIfPresent(name, (same, now) -> now.minus(before)));
        }
        more.values().removeIf(each -> each.value().signum() <= 0);
        return more;
    }

    /** The limits of a quota that are in force. */
    static Map<String, Quantity> hard(ObjectNode quota) {
        return PodResources.quantities(quota, "status", "hard");
    }

    final boolean inScopes(ObjectNode quota, ObjectNode object) {
        return QuotaScope.all(quota).stream().allMatch(scope -> inScope(scope, object));
    }

    /** Objects without scopes never match a quota that has one. */
    boolean inScope(QuotaScope scope, ObjectNode object) {
        return false;
    }

    /** The class that a claim names, as it may still do by annotation; empty for none. */
    static String storageClass(ObjectNode claim) {
        String annotated =
                Trees.map(claim, "metadata", "annotations")
                        .getOrDefault("volume.beta.kubernetes.io/storage-class", "");
        return annotated.isEmpty() ? Trees.text(claim, "spec", "storageClassName") : annotated;
    }

    private static final class ServiceUsage extends QuotaUsage {

        private static final Set<String> LIMITS =
                Set.of(
                        "count/services",
                        "services",
                        "services.nodeports",
                        "services.loadbalancers");

        ServiceUsage() {
            super("services");
        }

        /** An update may change the service's type. */
        @Override
        boolean handles(AdmissionAttributes attributes) {
            return attributes.subresource().isEmpty();
        }

        @Override
        boolean counts(String limit) {
            return LIMITS.contains(limit);
        }

        @Override
        Map<String, Quantity> of(ObjectNode service) {
            Map<String, Quantity> used = super.of(service);
            String type = Trees.text(service, "spec", "type");
            boolean balanced = type.equals("LoadBalancer");
            if (balanced || type.equals("NodePort")) {
                boolean chosen =
                        balanced
                                && Trees.find(service, "spec", "allocateLoadBalancerNodePorts")
                                        != null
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

    private static final class ClaimUsage extends QuotaUsage {

        private static final String CLAIMS = "persistentvolumeclaims";
        private static final String STORAGE = "requests.storage";
        private static final String OF_CLASS = ".storageclass.storage.k8s.io/";

        ClaimUsage() {
            super(CLAIMS);
        }

        /** An update may enlarge the claim. */
        @Override
        boolean handles(AdmissionAttributes attributes) {
            return attributes.subresource().isEmpty();
        }

        @Override
        boolean counts(String limit) {
            return limit.equals("count/" + CLAIMS)
                    || limit.equals(CLAIMS)
                    || limit.equals(STORAGE)
                    || limit.endsWith(OF_CLASS + CLAIMS)
                    || limit.endsWith(OF_CLASS + STORAGE);
        }

        @Override
        Map<String, Quantity> of(ObjectNode claim) {
            Map<String, Quantity> used = super.of(claim);
            Quantity size =
                    PodResources.quantities(claim, "spec", "resources", "requests").get("storage");
            if (size != null) {
                used.put(STORAGE, size);
            }
            String storageClass = storageClass(claim);
            if (!storageClass.isEmpty()) {
                used.put(storageClass + OF_CLASS + CLAIMS, ONE);
                if (size != null) {
                    used.put(storageClass + OF_CLASS + STORAGE, size);
                }
            }
            return used;
        }

        @Override
        boolean inScope(QuotaScope scope, ObjectNode claim) {
            return scope.name().equals("VolumeAttributesClass")
                    && scope.selects(Trees.text(claim, "spec", "volumeAttributesClassName"));
        }
    }
}
