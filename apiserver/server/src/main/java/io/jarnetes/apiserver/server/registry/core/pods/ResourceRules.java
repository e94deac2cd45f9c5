package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;

/** Requests and limits of a container. */
final class ResourceRules {

    private static final List<String> OF_CONTAINERS = List.of("cpu", "memory", "ephemeral-storage");

    /** Resources that quotas can name, besides {@link #OF_CONTAINERS} and {@link #COUNTS}. */
    private static final List<String> OF_QUOTAS =
            List.of(
                    "requests.cpu",
                    "requests.memory",
                    "requests.ephemeral-storage",
                    "limits.cpu",
                    "limits.memory",
                    "limits.ephemeral-storage",
                    "storage",
                    "requests.storage");

    /** Resources that are counted, so their amounts must be whole numbers. */
    static final Set<String> COUNTS =
            Set.of(
                    "pods",
                    "resourcequotas",
                    "services",
                    "replicationcontrollers",
                    "secrets",
                    "configmaps",
                    "persistentvolumeclaims",
                    "services.nodeports",
                    "services.loadbalancers");

    private static final long MILLI = 1000;

    private ResourceRules() {}

    static void validate(Field resources) {
        validate(resources, ResourceRules::name);
    }

    /** Checks the resources of a whole pod, which its containers share. */
    static void ofPod(Field spec) {
        Field resources = spec.at("resources");
        if (!resources.set()) {
            return;
        }
        if (spec.at("os").at("name").text().equals("windows")) {
            resources.forbidden("may not be set for a windows pod");
            return;
        }
        resources.at("claims").forbiddenIfSet("claims may not be set for Resources at pod-level");
        validate(resources, ResourceRules::nameOfPod);
        PodClaims.ofContainer(resources.at("claims"), spec.value());
        covers(resources, "requests", spec.value());
        covers(resources, "limits", spec.value());
        for (int i = 0; i < spec.at("containers").size(); i++) {
            Field limits = spec.at("containers").item(i).at("resources").at("limits");
            // Upstream's errors have a path that doesn't exist.
            Field shown = resources.at("containers").item(i);
            withinPodLimits(shown.holding(limits.value()), resources.at("limits"));
        }
    }

    private static void nameOfPod(String name, Field amount) {
        List<String> complaints = anyName(name);
        amount.invalid(name, complaints);
        if (complaints.isEmpty() && !isCompute(name) && !isHuge(name)) {
            amount.notSupported(name, List.of("cpu", "hugepages-", "memory"));
        }
    }

    /** The pod's amounts must cover those of its containers; of the limits only huge pages. */
    private static void covers(Field resources, String kind, JsonNode spec) {
        PodResources.ofContainers(spec, kind)
                .forEach((name, sum) -> {
                    Field whole = resources.at(kind).key(name);
                    if ((kind.equals("requests") || isHuge(name))
                            && whole.quantity() instanceof Quantity amount
                            && sum.compareTo(amount) > 0) {
                        whole.invalid(
                                "must be greater than or equal to aggregate container %s of %s"
                                        .formatted(kind, sum));
                    }
                });
    }

    private static void withinPodLimits(Field limits, Field ofPod) {
        for (String name : limits.value().propertyNames()) {
            if (ofPod.key(name).quantity() instanceof Quantity most
                    && limits.key(name).quantity() instanceof Quantity limit
                    && limit.compareTo(most) > 0) {
                String why = "must be less than or equal to pod limits of " + most;
                limits.key(name).at("limits").invalid(limit.toString(), why);
            }
        }
    }

    /**
     * @param naming checks the name of a resource, and reports errors at its amount
     */
    private static void validate(Field resources, BiConsumer<String, Field> naming) {
        boolean huge = false;
        boolean compute = false;
        for (String kind : List.of("limits", "requests")) {
            for (String name : resources.at(kind).value().propertyNames()) {
                Field amount = resources.at(kind).key(name);
                naming.accept(name, amount);
                amount(name, amount);
                if (isHuge(name)
                        && amount.quantity() instanceof Quantity size
                        && !fillsPages(name, size)) {
                    amount.invalid(
                            size.toString(), size + " is not positive integer multiple of " + name);
                }
                if (kind.equals("requests") && amount.quantity() instanceof Quantity request) {
                    withinLimit(name, request, resources);
                }
                huge |= isHuge(name);
                compute |= isCompute(name);
            }
        }
        if (huge && !compute) {
            resources.forbidden("HugePages require cpu or memory");
        }
    }

    static void amount(String resource, Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity == null) {
            return;
        }
        if (quantity.compareTo(Quantity.ZERO) < 0) {
            amount.invalid(quantity.toString(), Field.NEGATIVE);
        }
        if (!quantity.isWhole()
                && quantity.milliValue() % MILLI != 0
                && (COUNTS.contains(resource) || isExtended(resource))) {
            amount.invalid(quantity.toString(), "must be an integer");
        }
    }

    private static boolean fillsPages(String resource, Quantity amount) {
        try {
            Quantity page = Quantity.parse(resource.substring("hugepages-".length()));
            return page.longValue() > 0
                    && page.isWhole()
                    && amount.longValue() % page.longValue() == 0;
        } catch (NumberFormatException e) {
            return false;
        }
    }

    /** The errors in the name of a resource of any kind. */
    static List<String> anyName(String name) {
        List<String> complaints = NameRules.qualifiedName(name);
        boolean known =
                name.contains("/")
                        || OF_CONTAINERS.contains(name)
                        || OF_QUOTAS.contains(name)
                        || COUNTS.contains(name)
                        || isHuge(name)
                        || name.startsWith("requests.hugepages-");
        return known || !complaints.isEmpty()
                ? complaints
                : List.of("must be a standard resource type or fully qualified");
    }

    static void name(String name, Field amount) {
        amount.invalid(name, anyName(name));
        if (!name.contains("/")) {
            if (!OF_CONTAINERS.contains(name) && !isHuge(name)) {
                amount.invalid(name, "must be a standard resource for containers");
            }
        } else if (PodResources.extended(name) && !isExtended(name)) {
            amount.invalid(name, "doesn't follow extended resource name standard");
        }
    }

    private static void withinLimit(String name, Quantity request, Field resources) {
        Field limits = resources.at("limits");
        Quantity limit = limits.key(name).quantity();
        boolean exact = !overcommits(name);
        if (limit == null) {
            if (exact) {
                limits.required("Limit must be set for non overcommitable resources");
            }
        } else if (exact ? request.compareTo(limit) != 0 : request.compareTo(limit) > 0) {
            String relation = exact ? "equal to" : "less than or equal to";
            String why = "must be %s %s limit of %s".formatted(relation, name, limit);
            resources.at("requests").invalid(request.toString(), why);
        }
    }

    static boolean overcommits(String name) {
        return !PodResources.extended(name) && !isHuge(name);
    }

    private static boolean isCompute(String name) {
        return name.equals("cpu") || name.equals("memory");
    }

    private static boolean isHuge(String name) {
        return name.startsWith("hugepages-");
    }

    static boolean isExtended(String name) {
        return PodResources.extended(name)
                && !name.startsWith("requests.")
                && NameRules.qualifiedName("requests." + name).isEmpty();
    }
}
