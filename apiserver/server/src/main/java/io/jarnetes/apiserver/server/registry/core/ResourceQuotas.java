package io.jarnetes.apiserver.server.registry.core;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodParts;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** ResourceQuotas: limits for a namespace, and the scopes to which they apply. */
public final class ResourceQuotas implements Strategy {

    public static final Declaration KIND =
            Declaration.of("", "resourcequotas")
                    .returnsDeleted()
                    .strategy(_ -> new ResourceQuotas());

    private static final Set<String> AMOUNTS =
            Set.of(
                    "cpu",
                    "memory",
                    "ephemeral-storage",
                    "requests.cpu",
                    "requests.memory",
                    "requests.storage",
                    "requests.ephemeral-storage",
                    "limits.cpu",
                    "limits.memory",
                    "limits.ephemeral-storage");

    private static final Set<String> COMPUTE =
            Set.of(
                    "pods",
                    "cpu",
                    "memory",
                    "limits.cpu",
                    "limits.memory",
                    "requests.cpu",
                    "requests.memory");
    private static final Set<String> CLAIMS = Set.of("persistentvolumeclaims", "requests.storage");

    /** The scopes, each with the standard resources to which it applies. */
    private static final Map<String, Set<String>> SCOPES =
            Map.of(
                    "Terminating", COMPUTE,
                    "NotTerminating", COMPUTE,
                    "BestEffort", Set.of("pods"),
                    "NotBestEffort", COMPUTE,
                    "PriorityClass", COMPUTE,
                    "VolumeAttributesClass", CLAIMS,
                    "CrossNamespacePodAffinity", COMPUTE);

    private static final Set<String> WITH_VALUES = Set.of("PriorityClass", "VolumeAttributesClass");
    private static final String MISAPPLIED = "unsupported scope applied to resource";

    private ResourceQuotas() {}

    @Override
    public void validate(Field quota) {
        Field spec = quota.at("spec");
        amounts(spec.at("hard"));
        List<String> limited =
                spec.at("hard").value().propertyNames().stream()
                        .filter(ResourceQuotas::standard)
                        .toList();
        scopes(spec.at("scopes"), limited);
        selector(spec, limited);
    }

    private static void amounts(Field amounts) {
        for (String name : amounts.entries().keySet()) {
            Field amount = amounts.key(name);
            PodParts.resource(name, amount);
            if (!name.contains("/") && !standard(name)) {
                amount.invalid(name, "must be a standard resource for quota");
            }
            PodParts.amount(name, amount);
        }
    }

    private static boolean standard(String resource) {
        return PodParts.isCount(resource)
                || AMOUNTS.contains(resource)
                || resource.startsWith("hugepages-")
                || resource.startsWith("requests.hugepages-");
    }

    private static void scopes(Field scopes, List<String> limited) {
        for (String scope : scopes.texts()) {
            if (!SCOPES.containsKey(scope)) {
                scopes.invalid("unsupported scope");
            }
            uncovered(scope, limited).forEach(_ -> scopes.invalid(MISAPPLIED));
        }
        conflicts(scopes, scopes.texts());
    }

    private static List<String> uncovered(String scope, List<String> resources) {
        Set<String> covered = SCOPES.get(scope);
        return resources.stream()
                .filter(each -> covered != null && !covered.contains(each))
                .toList();
    }

    private static void conflicts(Field blamed, List<String> scopes) {
        for (String scope : List.of("BestEffort", "Terminating")) {
            if (scopes.contains(scope) && scopes.contains("Not" + scope)) {
                blamed.invalid("conflicting scopes");
            }
        }
    }

    private static void selector(Field spec, List<String> limited) {
        Field terms = spec.at("scopeSelector").at("matchExpressions");
        Field selector = spec.at("scopeSelector").called(terms.path());
        List<String> scopes = new ArrayList<>();
        for (JsonNode each : terms.value()) {
            // Upstream's paths have no index here.
            Field term = terms.holding(each);
            String scope = term.at("scopeName").text();
            if (!SCOPES.containsKey(scope)) {
                term.at("scopeName").invalid("unsupported scope");
            }
            uncovered(scope, limited).forEach(_ -> selector.invalidAs("ScopeSelector", MISAPPLIED));
            operator(term, SCOPES.containsKey(scope) && !WITH_VALUES.contains(scope));
            scopes.add(scope);
        }
        conflicts(spec.at("scopes").called(terms.path()), scopes);
    }

    private static void operator(Field term, boolean alone) {
        Field operator = term.at("operator");
        Field values = term.at("values");
        if (alone && !operator.text().equals("Exists")) {
            operator.invalid(
                    "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating,"
                            + " ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort,"
                            + " ResourceQuotaScopeNotBestEffort or"
                            + " ResourceQuotaScopeCrossNamespacePodAffinity");
        }
        switch (operator.text()) {
            case "In", "NotIn" -> {
                if (values.empty()) {
                    values.required(
                            "must be at least one value when `operator` is 'In' or 'NotIn' for"
                                    + " scope selector");
                }
            }
            case "Exists", "DoesNotExist" -> {
                if (!values.empty()) {
                    values.invalid(
                            "must be no value when `operator` is 'Exist' or 'DoesNotExist' for"
                                    + " scope selector");
                }
            }
            default -> operator.invalid("not a valid selector operator");
        }
    }

    @Override
    public void validateUpdate(Field quota, ObjectNode old) {
        validate(quota);
        Field scopes = quota.at("spec").at("scopes");
        Set<String> before = new HashSet<>(Trees.texts(old.path("spec").path("scopes")));
        if (!before.equals(new HashSet<>(scopes.texts()))) {
            scopes.invalid(Field.IMMUTABLE);
        }
    }

    @Override
    public void validateStatusUpdate(Field quota, ObjectNode old) {
        amounts(quota.at("status").at("hard"));
        amounts(quota.at("status").at("used"));
    }

    /** Warns of a new quota that allows more requests than limits. */
    @Override
    public List<String> warnings(ObjectNode quota, @Nullable ObjectNode old) {
        if (old != null) {
            return List.of();
        }
        List<String> warnings = new ArrayList<>();
        JsonNode hard = Trees.at(quota, "spec", "hard");
        for (String resource : List.of("cpu", "memory", "ephemeral-storage")) {
            boolean bare =
                    !hard.has("requests." + resource) && !resource.equals("ephemeral-storage");
            String requests = bare ? resource : "requests." + resource;
            String limits = "limits." + resource;
            Quantity requested = Quantity.at(hard, requests);
            Quantity limit = Quantity.at(hard, limits);
            if (hard.has(limits) && requested.compareTo(limit) > 0) {
                warnings.add(
                        "ResourceQuota %s (%s) should be less than %s (%s)"
                                .formatted(requests, requested, limits, limit));
            }
        }
        return warnings;
    }
}
