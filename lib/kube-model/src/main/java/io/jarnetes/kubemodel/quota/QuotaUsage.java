package io.jarnetes.kubemodel.quota;

import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * What objects of a resource use of a quota (upstream's {@code quota.Evaluator}). This one counts
 * them; pods, services and claims have more to them.
 */
public class QuotaUsage {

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

    private static final List<String> DETAILED =
            List.of("pods", "services", "persistentvolumeclaims", DeviceUsage.CLAIMS);

    private final String resource;

    QuotaUsage(String resource) {
        this.resource = resource;
    }

    /**
     * @param resource plural and group, {@code deployments.apps}
     */
    public static QuotaUsage of(String resource) {
        return switch (resource) {
            case "pods" -> new PodUsage();
            case "services" -> new ServiceUsage();
            case "persistentvolumeclaims" -> new ClaimUsage();
            case DeviceUsage.CLAIMS -> new DeviceUsage();
            default -> new QuotaUsage(resource);
        };
    }

    /**
     * Whether a write can change what is used.
     *
     * @param old null for a new object
     */
    public boolean chargedAt(String subresource, ObjectNode object, @Nullable ObjectNode old) {
        return subresource.isEmpty() && old == null && !IGNORED.contains(resource);
    }

    /** The resources, with their groups, whose objects count towards a limit. */
    public static List<String> resourcesOf(String limit) {
        String named = limit.replaceFirst("^count/", "");
        return Stream.concat(DETAILED.stream(), Stream.of(named))
                .distinct()
                .filter(each -> !IGNORED.contains(each) && of(each).counts(limit))
                .toList();
    }

    /** Whether more than the number of the objects matters. */
    public final boolean readsContent() {
        return DETAILED.contains(resource);
    }

    /** What an object still uses at a given time. */
    public Map<String, Quantity> at(Instant now, ObjectNode object) {
        return of(object);
    }

    /** The limits that apply to this resource. */
    public List<String> counted(Collection<String> limits) {
        return limits.stream().filter(this::counts).toList();
    }

    boolean counts(String limit) {
        return limit.equals("count/" + resource)
                || limit.equals(resource) && SHORT_NAMES.contains(resource);
    }

    /** Requests and limits that the object must have because of a quota; empty for none. */
    public String missing(Set<String> counted, ObjectNode object) {
        return "";
    }

    /** What an object uses, by the names of the limits. */
    public Map<String, Quantity> of(ObjectNode object) {
        Map<String, Quantity> used = new TreeMap<>(Map.of("count/" + resource, ONE));
        if (counts(resource)) {
            used.put(resource, ONE);
        }
        return used;
    }

    /**
     * How much more an object uses than before; what hasn't grown is left out.
     *
     * @param old null for a new object
     */
    public final Map<String, Quantity> growth(ObjectNode object, @Nullable ObjectNode old) {
        Map<String, Quantity> more = new TreeMap<>(of(object));
        if (old != null) {
            of(old).forEach((name, before) ->
                    more.computeIfPresent(name, (same, now) -> now.minus(before)));
        }
        more.values().removeIf(each -> each.value().signum() <= 0);
        return more;
    }

    /** The limits of a quota that are in force. */
    public static Map<String, Quantity> hard(ObjectNode quota) {
        return PodResources.quantities(quota, "status", "hard");
    }

    public final boolean inScopes(ObjectNode quota, ObjectNode object) {
        return QuotaScope.all(quota).stream().allMatch(scope -> inScope(scope, object));
    }

    /** Objects without scopes never match a quota that has one. */
    public boolean inScope(QuotaScope scope, ObjectNode object) {
        return false;
    }
}
