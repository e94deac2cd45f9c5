package io.jarnetes.controllermanager.disruption;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.IntOrPercent;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.PodDisruptionBudget;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The arithmetic of budgets, as pure functions. */
final class BudgetStatus {

    private static final String ALLOWED = "DisruptionAllowed";

    /** How long an allowed eviction counts if its pod isn't deleted. */
    private static final Duration DISRUPTION_TIMEOUT = Duration.ofMinutes(2);

    /**
     * @param disrupted pods that are being evicted, with the time of the eviction
     * @param recheck when the next pending eviction times out
     */
    record Counts(
            int healthy,
            int desired,
            int expected,
            ObjectNode disrupted,
            Optional<Duration> recheck) {}

    private BudgetStatus() {}

    /**
     * @param scale the total replicas of all controllers; null to count only pods
     */
    static Counts count(
            PodDisruptionBudget budget, List<Pod> pods, @Nullable Integer scale, Instant now) {
        JsonNode maxUnavailable = budget.maxUnavailable();
        int expected = scale == null ? pods.size() : scale;
        int desired;
        if (Trees.present(maxUnavailable)) {
            desired = Math.max(0, expected - IntOrPercent.roundedUp(maxUnavailable, expected, 0));
        } else {
            desired = IntOrPercent.roundedUp(budget.minAvailable(), expected, 0);
        }
        ObjectNode disrupted = Trees.object();
        Optional<Duration> recheck = Optional.empty();
        int healthy = 0;
        for (Pod pod : pods) {
            Instant evicted = budget.evictedAt(pod.name()).orElse(null);
            if (pod.deleting()) {
                continue;
            }
            if (evicted != null && evicted.plus(DISRUPTION_TIMEOUT).isAfter(now)) {
                disrupted.put(pod.name(), KubeObject.time(evicted));
                Duration left = Duration.between(now, evicted.plus(DISRUPTION_TIMEOUT));
                recheck = Optional.of(recheck.filter(r -> r.compareTo(left) < 0).orElse(left));
                continue;
            }
            if (pod.ready()) {
                healthy++;
            }
        }
        return new Counts(healthy, desired, expected, disrupted, recheck);
    }

    static ObjectNode of(PodDisruptionBudget budget, Counts counts, Instant now) {
        int allowed = Math.max(0, counts.healthy() - counts.desired());
        if (counts.expected() <= 0) {
            allowed = 0;
        }
        ObjectNode status = base(budget);
        status.put("observedGeneration", budget.generation());
        status.put("currentHealthy", counts.healthy());
        status.put("desiredHealthy", counts.desired());
        status.put("expectedPods", counts.expected());
        status.put("disruptionsAllowed", allowed);
        if (counts.disrupted().isEmpty()) {
            status.remove("disruptedPods");
        } else {
            status.set("disruptedPods", counts.disrupted());
        }
        condition(
                status, allowed > 0, allowed > 0 ? "SufficientPods" : "InsufficientPods", "", now);
        return status;
    }

    /** Allows no disruption while the expected number of pods is unknown. */
    static ObjectNode failed(PodDisruptionBudget budget, String message, Instant now) {
        ObjectNode status = base(budget);
        status.put("disruptionsAllowed", 0);
        condition(status, false, "SyncFailed", message, now);
        return status;
    }

    private static ObjectNode base(PodDisruptionBudget budget) {
        ObjectNode status = budget.copyOfStatus();
        for (String field :
                List.of("currentHealthy", "desiredHealthy", "expectedPods", "disruptionsAllowed")) {
            status.putIfAbsent(field, Json.tree(0));
        }
        return status;
    }

    /** Sets a metav1.Condition, which always has a message, for the generation of the status. */
    private static void condition(
            ObjectNode status, boolean value, String reason, String message, Instant now) {
        Conditions.set(status, ALLOWED, value ? "True" : "False", reason, message, now);
        ObjectNode condition = (ObjectNode) Condition.of(status, ALLOWED).tree();
        condition.put("message", message);
        if (status.has("observedGeneration")) {
            condition.set("observedGeneration", status.path("observedGeneration"));
        }
    }
}
