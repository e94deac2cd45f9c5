package io.jarnetes.apiserver.server.admission.plugins;

import io.jarnetes.apiserver.formats.errors.Aggregate;
import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.FieldErrors;
import io.jarnetes.apiserver.server.admission.AdmissionAttributes;
import io.jarnetes.apiserver.server.config.ConfigFormat;
import io.jarnetes.kubemodel.Quantity;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.quota.QuotaScope;
import io.jarnetes.kubemodel.quota.QuotaUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A ResourceQuotaConfiguration: what may only be used in namespaces that have a quota for it, such
 * as a storage class or a priority class.
 */
public final class LimitedResources {

    /** The default: no resource requires a quota. */
    public static final LimitedResources NONE = new LimitedResources(List.of());

    private final List<JsonNode> limits;

    private LimitedResources(List<JsonNode> limits) {
        this.limits = limits;
    }

    /**
     * @param text in YAML or JSON
     * @throws IllegalArgumentException saying what is wrong
     */
    public static LimitedResources read(byte[] text) {
        ConfigFormat format =
                new ConfigFormat(
                        "ResourceQuotaConfiguration",
                        List.of("apiserver.config.k8s.io/v1"),
                        """
                        limitedResources[].apiGroup string
                        limitedResources[].resource string
                        limitedResources[].matchContains strings
                        limitedResources[].matchScopes[].scopeName string
                        limitedResources[].matchScopes[].operator string
                        limitedResources[].matchScopes[].values strings
                        """);
        List<JsonNode> limits = List.copyOf(Trees.items(format.read(text), "limitedResources"));
        FieldErrors errors = new FieldErrors();
        for (int i = 0; i < limits.size(); i++) {
            if (Trees.text(limits.get(i), "resource").isEmpty()) {
                errors.required("limitedResources[" + i + "].resource", "");
            }
        }
        if (!errors.isEmpty()) {
            throw new IllegalArgumentException(Aggregate.text(errors.all()));
        }
        return new LimitedResources(limits);
    }

    /**
     * Refuses an object that uses more than before, and something that no quota covers.
     *
     * @param quotas all of its namespace
     */
    void check(
            AdmissionAttributes request,
            QuotaUsage usage,
            List<ObjectNode> quotas,
            ObjectNode object) {
        if (limits.isEmpty() || usage.growth(object, request.oldObject()).isEmpty()) {
            return;
        }
        Set<String> resources = limitedNames(request, usage.of(object));
        List<QuotaScope> scopes = limitedScopes(usage, object);
        for (ObjectNode quota : quotas) {
            if (usage.inScopes(quota, object)) {
                resources.removeAll(usage.counted(QuotaUsage.hard(quota).keySet()));
            }
            for (QuotaScope covered : QuotaScope.all(quota)) {
                if (usage.inScope(covered, object)) {
                    scopes.removeIf(scope -> scope.name().equals(covered.name()));
                }
            }
        }
        if (!resources.isEmpty()) {
            throw Refusals.forbidden(
                    request, "insufficient quota to consume: " + String.join(",", resources));
        }
        if (!scopes.isEmpty()) {
            throw ApiException.unclassified(
                    scopes.stream()
                            .map(QuotaScope::toString)
                            .collect(
                                    Collectors.joining(
                                            " ",
                                            "insufficient quota to match these scopes: [",
                                            "]")));
        }
    }

    private Set<String> limitedNames(AdmissionAttributes request, Map<String, Quantity> used) {
        List<String> parts =
                limits.stream()
                        .filter(limit ->
                                Trees.text(limit, "apiGroup").equals(request.group())
                                        && Trees.text(limit, "resource").equals(request.resource()))
                        .flatMap(limit -> Trees.texts(limit, "matchContains").stream())
                        .toList();
        Set<String> names = new TreeSet<>();
        used.forEach((name, amount) -> {
            if (amount.value().signum() > 0 && parts.stream().anyMatch(name::contains)) {
                names.add(name);
            }
        });
        return names;
    }

    /** As upstream, this doesn't look at the resource that a limit names. */
    private List<QuotaScope> limitedScopes(QuotaUsage usage, ObjectNode object) {
        return limits.stream()
                .flatMap(limit -> Trees.items(limit, "matchScopes").stream())
                .map(QuotaScope::of)
                .filter(scope -> usage.inScope(scope, object))
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
