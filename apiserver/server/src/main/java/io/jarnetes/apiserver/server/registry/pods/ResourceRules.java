package io.jarnetes.apiserver.server.registry.pods;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.PodResources;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.syntax.NameRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** Requests and limits of a container. */
final class ResourceRules {

    private static final List<String> OF_CONTAINERS = List.of("cpu", "memory", "ephemeral-storage");

    /**
     * Names without a domain that resources can have. Containers can't request all of them; some
     * are only for quotas.
     */
    private static final List<String> STANDARD =
            List.of(
                    "cpu",
                    "memory",
                    "ephemeral-storage",
                    "requests.cpu",
                    "requests.memory",
                    "requests.ephemeral-storage",
                    "limits.cpu",
                    "limits.memory",
                    "limits.ephemeral-storage",
                    "pods",
                    "resourcequotas",
                    "services",
                    "replicationcontrollers",
                    "secrets",
                    "configmaps",
                    "persistentvolumeclaims",
                    "storage",
                    "requests.storage",
                    "services.nodeports",
                    "services.loadbalancers");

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

    /** Checks the name of a resource; {@code at} is its path in errors. */
    @FunctionalInterface
    private interface Naming {
        void check(String name, String at, FieldErrors errors);
    }

    static void validate(JsonNode resources, String at, FieldErrors errors) {
        validate(resources, at, ResourceRules::name, errors);
    }

    /** Checks the resources of a whole pod, which its containers share. */
    static void ofPod(JsonNode spec, String path, FieldErrors errors) {
        JsonNode resources = spec.path("resources");
        String at = path + ".resources";
        if (!resources.isObject()) {
            return;
        }
        if (Trees.text(spec.path("os"), "name").equals("windows")) {
            errors.forbidden(at, "may not be set for a windows pod");
            return;
        }
        if (Trees.present(resources, "claims")) {
            errors.forbidden(at + ".claims", "claims may not be set for Resources at pod-level");
        }
        validate(resources, at, ResourceRules::nameOfPod, errors);
        shares(spec, at, errors);
    }

    private static void nameOfPod(String name, String at, FieldErrors errors) {
        FieldErrors complaints = new FieldErrors();
        anyName(name, at, complaints);
        complaints.all().forEach(errors::add);
        if (complaints.isEmpty() && !isCompute(name) && !isHuge(name)) {
            errors.notSupported(at, name, List.of("cpu", "hugepages-", "memory"));
        }
    }

    /** The pod's amounts must cover those of its containers; of the limits only huge pages. */
    private static void covers(JsonNode spec, Field resources, String kind) {
        PodResources.ofContainers(spec, kind)
                .forEach((name, sum) -> {
                    Field whole = resources.at(kind).key(name);
                    if ((kind.equals("requests") || isHuge(name))
                            && whole.quantity() instanceof Quantity amount
                            && sum.compareTo(amount) > 0) {
                        whole.invalid(
                                "must be greater than or equal to aggregate container "
                                        + kind
                                        + " of "
                                        + sum);
                    }
                });
    }

    private static void shares(JsonNode spec, String at, FieldErrors errors) {
        JsonNode resources = spec.path("resources");
        covers(spec, new Field(resources, at, errors), "requests");
        covers(spec, new Field(resources, at, errors), "limits");
        for (int i = 0; i < spec.path("containers").size(); i++) {
            JsonNode limits = spec.path("containers").path(i).path("resources").path("limits");
            for (Map.Entry<String, JsonNode> each : limits.properties()) {
                JsonNode common = resources.path("limits").path(each.getKey());
                Quantity most = common.isMissingNode() ? null : parse(common);
                Quantity limit = parse(each.getValue());
                if (most != null && limit != null && limit.compareTo(most) > 0) {
                    errors.invalid(
                            at + ".containers[" + i + "][" + each.getKey() + "].limits",
                            limit.toString(),
                            "must be less than or equal to pod limits of " + most);
                }
            }
        }
    }

    private static void validate(JsonNode resources, String at, Naming naming, FieldErrors errors) {
        JsonNode limits = resources.path("limits");
        boolean huge = false;
        boolean compute = false;
        for (Map.Entry<String, JsonNode> each : limits.properties()) {
            quantity(each.getKey(), each.getValue(), at + ".limits", naming, errors);
            huge |= isHuge(each.getKey());
            compute |= isCompute(each.getKey());
        }
        for (Map.Entry<String, JsonNode> each : resources.path("requests").properties()) {
            String name = each.getKey();
            Quantity request = quantity(name, each.getValue(), at + ".requests", naming, errors);
            withinLimit(name, request, limits, at, errors);
            huge |= isHuge(name);
            compute |= isCompute(name);
        }
        if (huge && !compute) {
            errors.forbidden(at, "HugePages require cpu or memory");
        }
    }

    private static @Nullable Quantity quantity(
            String name, JsonNode value, String list, Naming naming, FieldErrors errors) {
        String at = list + "[" + name + "]";
        naming.check(name, at, errors);
        amount(name, new Field(value, at, errors));
        Quantity quantity = parse(value);
        if (quantity != null && isHuge(name) && !fillsPages(name, quantity)) {
            errors.invalid(
                    at,
                    quantity.toString(),
                    quantity + " is not positive integer multiple of " + name);
        }
        return quantity;
    }

    static void amount(String resource, Field amount) {
        Quantity quantity = amount.quantity();
        if (quantity == null) {
            return;
        }
        if (quantity.compareTo(Quantity.ZERO) < 0) {
            amount.errors().invalid(amount.path(), quantity.toString(), Field.NEGATIVE);
        }
        if (!quantity.isWhole()
                && quantity.milliValue() % MILLI != 0
                && (COUNTS.contains(resource) || isExtended(resource))) {
            amount.errors().invalid(amount.path(), quantity.toString(), "must be an integer");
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

    private static @Nullable Quantity parse(JsonNode value) {
        try {
            return Quantity.parse(value.asString(""));
        } catch (NumberFormatException e) {
            // The decoder has already refused it.
            return null;
        }
    }

    static void anyName(String name, String at, FieldErrors errors) {
        List<String> complaints = NameRules.qualifiedName(name);
        errors.invalid(at, name, complaints);
        boolean bare = !name.contains("/");
        if (complaints.isEmpty()
                && bare
                && !STANDARD.contains(name)
                && !isHuge(name)
                && !name.startsWith("requests.hugepages-")) {
            errors.invalid(at, name, "must be a standard resource type or fully qualified");
        }
    }

    static void name(String name, String at, FieldErrors errors) {
        anyName(name, at, errors);
        if (!name.contains("/")) {
            if (!OF_CONTAINERS.contains(name) && !isHuge(name)) {
                errors.invalid(at, name, "must be a standard resource for containers");
            }
        } else if (PodResources.extended(name) && !isExtended(name)) {
            errors.invalid(at, name, "doesn't follow extended resource name standard");
        }
    }

    private static void withinLimit(
            String name,
            @Nullable Quantity request,
            JsonNode limits,
            String at,
            FieldErrors errors) {
        boolean overcommit = overcommits(name);
        Quantity limit = limits.has(name) ? parse(limits.path(name)) : null;
        if (request == null) {
            return;
        }
        if (limit == null) {
            if (!overcommit) {
                errors.required(
                        at + ".limits", "Limit must be set for non overcommitable resources");
            }
            return;
        }
        int order = request.compareTo(limit);
        if (order != 0 && !overcommit) {
            errors.invalid(
                    at + ".requests",
                    request.toString(),
                    "must be equal to " + name + " limit of " + limit);
        } else if (order > 0) {
            errors.invalid(
                    at + ".requests",
                    request.toString(),
                    "must be less than or equal to " + name + " limit of " + limit);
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
