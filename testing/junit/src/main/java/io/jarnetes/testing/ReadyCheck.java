package io.jarnetes.testing;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an object is ready: a Job is complete, a claim is bound, a
 * CustomResourceDefinition is established, a workload has all replicas of its newest specification.
 * Anything else is ready by its condition {@code Ready}, or at once if its kind has no conditions.
 */
final class ReadyCheck {

    private ReadyCheck() {}

    static boolean isReady(@Nullable HasMetadata item) {
        if (item == null || item.getMetadata().getDeletionTimestamp() != null) {
            return false;
        }
        if (item instanceof Job) {
            return holds(item, "Complete");
        }
        if (item instanceof CustomResourceDefinition) {
            return holds(item, "Established");
        }
        if (item instanceof PersistentVolumeClaim || item instanceof Namespace) {
            String phase = String.valueOf(status(item).get("phase"));
            return phase.equals("Bound") || phase.equals("Active");
        }
        if (item instanceof DaemonSet set) {
            return isReady(set);
        }
        if (item instanceof Deployment deployment) {
            return isReady(deployment);
        }
        Readiness readiness = Readiness.getInstance();
        if (readiness.isReadinessApplicable(item)) {
            return readiness.isReady(item);
        }
        // A custom resource has no status until its controller has processed it, so a missing
        // condition means that it isn't ready.
        return item instanceof GenericKubernetesResource || !conditions(item).isEmpty()
                ? holds(item, "Ready")
                : true;
    }

    private static boolean isReady(Deployment deployment) {
        Integer wanted = deployment.getSpec() == null ? null : deployment.getSpec().getReplicas();
        int replicas = wanted == null ? 1 : wanted;
        return observed(deployment)
                && count(deployment.getStatus().getReplicas()) == replicas
                && count(deployment.getStatus().getUpdatedReplicas()) == replicas
                && count(deployment.getStatus().getAvailableReplicas()) == replicas;
    }

    private static int count(@Nullable Integer number) {
        return number == null ? 0 : number;
    }

    private static boolean isReady(DaemonSet set) {
        return observed(set)
                && Objects.equals(
                        set.getStatus().getDesiredNumberScheduled(),
                        set.getStatus().getNumberReady());
    }

    /** Whether the controller has processed the newest specification. */
    private static boolean observed(HasMetadata item) {
        Object observed = status(item).get("observedGeneration");
        Long generation = item.getMetadata().getGeneration();
        return observed instanceof Number number
                && (generation == null || number.longValue() >= generation);
    }

    private static boolean holds(HasMetadata item, String type) {
        return conditions(item).stream()
                .anyMatch(condition ->
                        type.equals(condition.get("type"))
                                && "True".equals(condition.get("status")));
    }

    /** The conditions in readable form, to explain why an object isn't ready. */
    static String describe(@Nullable HasMetadata item) {
        if (item == null) {
            return "it doesn't exist";
        }
        List<String> words =
                conditions(item).stream()
                        .map(condition ->
                                "%s=%s %s"
                                        .formatted(
                                                condition.get("type"),
                                                condition.get("status"),
                                                Stream.of("reason", "message")
                                                        .map(condition::get)
                                                        .filter(Objects::nonNull)
                                                        .map(String::valueOf)
                                                        .toList()))
                        .toList();
        return words.isEmpty() ? "its status is " + status(item) : String.join("; ", words);
    }

    private static List<Map<?, ?>> conditions(HasMetadata item) {
        return status(item).get("conditions") instanceof List<?> list
                ? list.stream()
                        .filter(Map.class::isInstance)
                        .<Map<?, ?>>map(condition -> (Map<?, ?>) condition)
                        .toList()
                : List.of();
    }

    private static Map<?, ?> status(HasMetadata item) {
        GenericKubernetesResource generic =
                item instanceof GenericKubernetesResource known
                        ? known
                        : Serialization.unmarshal(
                                Serialization.asJson(item), GenericKubernetesResource.class);
        return generic.get("status") instanceof Map<?, ?> status ? status : Map.of();
    }
}
