package io.jarnetes.apiserver.server.registry.core.pods;

import io.jarnetes.apiserver.formats.errors.ApiException;
import io.jarnetes.apiserver.formats.errors.ApiStatus;
import io.jarnetes.apiserver.formats.errors.StatusCause;
import io.jarnetes.apiserver.formats.errors.StatusDetails;
import io.jarnetes.apiserver.json.tree.Meta;
import io.jarnetes.apiserver.schema.GroupResource;
import io.jarnetes.apiserver.server.registry.AdmissionHook;
import io.jarnetes.apiserver.server.registry.ListOptions;
import io.jarnetes.apiserver.server.registry.Registry;
import io.jarnetes.apiserver.server.registry.RequestContext;
import io.jarnetes.apiserver.server.registry.Store;
import io.jarnetes.apiserver.server.storage.StoredObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Charges evictions to PodDisruptionBudgets. The controller says in {@code
 * status.disruptionsAllowed} how many pods may be evicted. Each eviction checks and decrements this
 * number in a single conditional write, and the controller counts again later.
 */
final class DisruptionBudgets {

    private static final GroupResource BUDGETS =
            new GroupResource("policy", "poddisruptionbudgets");
    private static final String DENIED =
            "Cannot evict pod as it would violate the pod's disruption budget.";
    private static final String CONDITION = "DisruptionAllowed";
    private static final int MAX_DISRUPTED_PODS = 2000;
    private static final int RETRY_SECONDS = 10;

    private final Registry registry;

    DisruptionBudgets(Registry registry) {
        this.registry = registry;
    }

    /** The only budget that covers the pod; empty if there is none. */
    Optional<ObjectNode> of(ObjectNode pod) {
        Map<String, String> labels = Trees.map(pod.path("metadata").path("labels"));
        RequestContext context = RequestContext.internal(Meta.namespace(pod));
        List<ObjectNode> found = new ArrayList<>();
        for (StoredObject each :
                registry.store(BUDGETS.group(), BUDGETS.resource())
                        .list(context, ListOptions.ALL)
                        .items()) {
            ObjectNode budget = each.tree();
            LabelSelector selector = LabelSelector.of(budget.path("spec").path("selector"));
            if (selector.matches(labels)) {
                found.add(budget);
            }
        }
        if (found.size() > 1) {
            throw ApiException.unclassified(
                    "This pod has more than one PodDisruptionBudget, which the eviction"
                            + " subresource does not support.");
        }
        return found.stream().findFirst();
    }

    /**
     * Whether a pod that isn't ready may be evicted without being charged. It does no harm while
     * enough others are healthy.
     */
    static boolean sparesUnready(ObjectNode budget) {
        JsonNode status = budget.path("status");
        long desired = status.path("desiredHealthy").asLong(0);
        return budget.path("spec")
                        .path("unhealthyPodEvictionPolicy")
                        .asString("")
                        .equals("AlwaysAllow")
                || (status.path("currentHealthy").asLong(0) >= desired && desired > 0);
    }

    /**
     * Charges one disruption for the pod.
     *
     * @throws ApiException 429 if none is allowed
     */
    void take(ObjectNode budget, String pod, String now, boolean dryRun) {
        Store statuses = registry.find(BUDGETS, "status").orElseThrow();
        RequestContext context = RequestContext.internal(Meta.namespace(budget));
        statuses.update(
                dryRun ? context.dry() : context,
                Meta.name(budget),
                current -> {
                    if (current == null) {
                        throw ApiException.notFound(BUDGETS, Meta.name(budget));
                    }
                    return taken(current, pod, now);
                },
                false,
                AdmissionHook.NONE);
    }

    private static ObjectNode taken(ObjectNode budget, String pod, String now) {
        check(budget);
        ObjectNode status = Trees.child(budget, "status");
        long left = status.path("disruptionsAllowed").asLong(0) - 1;
        status.put("disruptionsAllowed", left);
        if (left == 0) {
            noneAllowed(status, now);
        }
        Trees.child(status, "disruptedPods").put(pod, now);
        return budget;
    }

    private static void check(ObjectNode budget) {
        String name = Meta.name(budget);
        JsonNode status = budget.path("status");
        if (status.path("observedGeneration").asLong(0)
                < budget.path("metadata").path("generation").asLong(0)) {
            throw stillProcessed(name);
        }
        long allowed = status.path("disruptionsAllowed").asLong(0);
        if (allowed < 0) {
            String why = "pdb disruptions allowed is negative";
            throw forbidden(name, why, why);
        }
        if (status.path("disruptedPods").size() > MAX_DISRUPTED_PODS) {
            throw forbidden(
                    name,
                    "DisruptedPods map too big - too many evictions not confirmed by PDB controller",
                    "too many pending evictions not confirmed by PDB controller");
        }
        if (allowed == 0) {
            throw ApiException.tooManyRequests(DENIED, 0, cause(why(name, status)));
        }
    }

    private static ApiException forbidden(String name, String why, String cause) {
        GroupResource kind = new GroupResource("policy", "poddisruptionbudget");
        String message = ApiException.forbidden(kind, name, why).status().message();
        List<StatusCause> causes = List.of(cause(refusal(name) + ": " + cause));
        StatusDetails details =
                new StatusDetails(name, kind.group(), kind.resource(), "", causes, 0);
        return new ApiException(new ApiStatus(403, "Forbidden", message, details));
    }

    private static String refusal(String name) {
        return "The disruption budget " + name + " does not allow evicting pods currently";
    }

    private static String why(String name, JsonNode status) {
        JsonNode condition = condition(status);
        String message =
                Trees.text(condition, "status").equals("False")
                        ? Trees.text(condition, "message")
                        : "";
        String reason = Trees.text(condition, "reason");
        String refusal = refusal(name);
        if (!message.isEmpty() && reason.equals("SyncFailed")) {
            return refusal + " because it failed sync: " + message;
        }
        long desired = status.path("desiredHealthy").asLong(0);
        long healthy = status.path("currentHealthy").asLong(0);
        if (healthy <= desired) {
            return "The disruption budget %s needs %s healthy pods and has %s currently"
                    .formatted(name, desired, healthy);
        }
        return message.isEmpty() ? refusal : refusal + " (" + reason + "): " + message;
    }

    static ApiException stillProcessed(String budget) {
        return ApiException.tooManyRequests(
                DENIED,
                RETRY_SECONDS,
                cause(
                        "The disruption budget "
                                + budget
                                + " is still being processed by the server."));
    }

    private static StatusCause cause(String message) {
        return new StatusCause("DisruptionBudget", message, "");
    }

    private static @Nullable ObjectNode condition(JsonNode status) {
        for (JsonNode each : status.path("conditions")) {
            if (each.path("type").asString("").equals(CONDITION)) {
                return (ObjectNode) each;
            }
        }
        return null;
    }

    private static void noneAllowed(ObjectNode status, String now) {
        ObjectNode condition = condition(status);
        if (condition == null) {
            ArrayNode conditions =
                    status.get("conditions") instanceof ArrayNode present
                            ? present
                            : status.putArray("conditions");
            condition = conditions.addObject();
            condition.put("type", CONDITION);
        }
        if (!condition.path("status").asString("").equals("False")) {
            condition.put("lastTransitionTime", now);
        }
        condition.put("status", "False");
        condition.put("reason", "InsufficientPods");
        condition.put("message", "");
        condition.put("observedGeneration", status.path("observedGeneration").asLong(0));
    }
}
