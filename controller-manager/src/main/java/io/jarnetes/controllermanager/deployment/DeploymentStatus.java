package io.jarnetes.controllermanager.deployment;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.Deployment;
import io.jarnetes.kubemodel.objects.workloads.ReplicaSet;
import io.jarnetes.text.GoQuote;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The edits of a Deployment's status and of its revision annotation, in one tree. */
final class DeploymentStatus {

    static final String AVAILABLE = "Available";
    static final String PROGRESSING = "Progressing";
    static final String REPLICA_FAILURE = "ReplicaFailure";
    static final String TIMED_OUT = "ProgressDeadlineExceeded";
    private static final String NEW_AVAILABLE = "NewReplicaSetAvailable";

    private final Deployment deployment;
    private final Instant now;
    private final ObjectNode tree;
    private final ObjectNode status;

    /** Reads the edited state of {@link #tree}. */
    private final Deployment edited;

    DeploymentStatus(Deployment deployment, Instant now) {
        this.deployment = deployment;
        this.now = now;
        this.tree = deployment.copy();
        this.status = tree.withObjectProperty("status");
        this.edited = new Deployment(KubeObject.of(tree));
    }

    /** The tree to write; null if nothing has changed. */
    @Nullable ObjectNode edited() {
        return Trees.same(tree, deployment.tree()) ? null : tree;
    }

    void revision(String revision) {
        if (!revision.isEmpty()) {
            tree.withObjectProperty("metadata")
                    .withObjectProperty("annotations")
                    .put(ReplicaSets.REVISION, revision);
        }
    }

    void pausedCondition() {
        if (!deployment.hasDeadline()) {
            return;
        }
        String reason = edited.condition(PROGRESSING).reason();
        boolean paused = deployment.paused();
        if (reason.equals(TIMED_OUT)) {
            return;
        }
        if (paused && !reason.equals("DeploymentPaused")) {
            set(PROGRESSING, "Unknown", "DeploymentPaused", "Deployment is paused");
        } else if (!paused && reason.equals("DeploymentPaused")) {
            set(PROGRESSING, "Unknown", "DeploymentResumed", "Deployment is resumed");
        }
    }

    void created(String name) {
        if (deployment.hasDeadline()) {
            set(
                    PROGRESSING,
                    "True",
                    "NewReplicaSetCreated",
                    "Created new replica set " + GoQuote.of(name));
        }
    }

    void found(String name) {
        if (deployment.hasDeadline() && !edited.condition(PROGRESSING).exists()) {
            set(
                    PROGRESSING,
                    "True",
                    "FoundNewReplicaSet",
                    "Found new replica set " + GoQuote.of(name));
        }
    }

    /** Whether the rollout is complete according to the status on the server. */
    boolean complete() {
        return complete(deployment);
    }

    private boolean complete(Deployment of) {
        int replicas = deployment.replicas();
        return of.updatedReplicas() == replicas
                && of.currentReplicas() == replicas
                && of.availableReplicas() == replicas
                && of.observedGeneration() >= deployment.generation();
    }

    void counted(List<ReplicaSet> sets, @Nullable ReplicaSet current) {
        int available = ReplicaSets.sum(sets, ReplicaSet::availableReplicas);
        status.put("observedGeneration", deployment.generation());
        Trees.putCount(status, "replicas", ReplicaSets.sum(sets, ReplicaSet::currentReplicas));
        Trees.putCount(status, "updatedReplicas", current == null ? 0 : current.currentReplicas());
        Trees.putCount(status, "readyReplicas", ReplicaSets.sum(sets, ReplicaSet::readyReplicas));
        Trees.putCount(status, "availableReplicas", available);
        Trees.putCount(
                status, "unavailableReplicas", Math.max(0, ReplicaSets.sizes(sets) - available));
        if (sets.stream()
                .allMatch(set -> set.countsTerminating() || set.observedGeneration() == 0)) {
            status.put(
                    "terminatingReplicas", ReplicaSets.sum(sets, ReplicaSet::terminatingReplicas));
        } else {
            status.remove("terminatingReplicas");
        }
        if (available >= Bounds.of(deployment).least()) {
            set(
                    AVAILABLE,
                    "True",
                    "MinimumReplicasAvailable",
                    "Deployment has minimum availability.");
        } else {
            set(
                    AVAILABLE,
                    "False",
                    "MinimumReplicasUnavailable",
                    "Deployment does not have minimum availability.");
        }
    }

    /** Sets the Progressing condition, and the condition about failures of ReplicaSets. */
    void progress(List<ReplicaSet> sets, @Nullable ReplicaSet current) {
        if (!deployment.hasDeadline()) {
            Conditions.remove(status, PROGRESSING);
        } else {
            progressing(current);
        }
        Stream.concat(Stream.ofNullable(current), sets.stream())
                .map(set -> set.condition(REPLICA_FAILURE))
                .filter(Condition::exists)
                .findFirst()
                .ifPresentOrElse(
                        failure ->
                                set(
                                        REPLICA_FAILURE,
                                        failure.status(),
                                        failure.reason(),
                                        failure.message(),
                                        KubeObject.time(failure.lastTransitionTime()).orElse(now)),
                        () -> Conditions.remove(status, REPLICA_FAILURE));
    }

    private void progressing(@Nullable ReplicaSet current) {
        Condition before = deployment.condition(PROGRESSING);
        boolean settled =
                edited.currentReplicas() == edited.updatedReplicas()
                        && before.reason().equals(NEW_AVAILABLE);
        if (settled) {
            return;
        }
        String subject =
                current == null
                        ? "Deployment " + GoQuote.of(deployment.name())
                        : "ReplicaSet " + GoQuote.of(current.name());
        if (complete(edited)) {
            set(PROGRESSING, "True", NEW_AVAILABLE, subject + " has successfully progressed.");
        } else if (advanced()) {
            advance(before, subject + " is progressing.");
        } else if (timedOut(edited.condition(PROGRESSING))) {
            set(PROGRESSING, "False", TIMED_OUT, subject + " has timed out progressing.");
        }
    }

    private boolean advanced() {
        return edited.updatedReplicas() > deployment.updatedReplicas()
                || outdated(edited) < outdated(deployment)
                || edited.readyReplicas() > deployment.readyReplicas()
                || edited.availableReplicas() > deployment.availableReplicas();
    }

    private static int outdated(Deployment of) {
        return of.currentReplicas() - of.updatedReplicas();
    }

    /**
     * Unlike other conditions, this one gets a new lastUpdateTime even if the reason stays the
     * same.
     */
    private void advance(Condition before, String message) {
        Conditions.remove(status, PROGRESSING);
        set(PROGRESSING, "True", "ReplicaSetUpdated", message);
        if (before.isTrue()
                && edited.condition(PROGRESSING).tree() instanceof ObjectNode condition) {
            condition.put("lastTransitionTime", before.lastTransitionTime());
        }
    }

    private boolean timedOut(Condition condition) {
        String reason = condition.reason();
        if (!condition.exists() || reason.equals(NEW_AVAILABLE)) {
            return false;
        }
        return reason.equals(TIMED_OUT)
                || deadline(deployment, condition).map(now::isAfter).orElse(false);
    }

    /** When a rollout without progress counts as failed. */
    private static Optional<Instant> deadline(Deployment deployment, Condition condition) {
        int seconds = deployment.progressDeadlineSeconds();
        return KubeObject.time(condition.lastUpdateTime())
                .map(updated -> updated.plusSeconds(seconds));
    }

    /**
     * When to check a rollout in progress again; empty if that isn't needed.
     *
     * @param now the time of the last step, which has dealt with a deadline that lay before it
     */
    static Optional<Duration> nextCheck(Deployment deployment, Instant now) {
        Condition condition = deployment.condition(PROGRESSING);
        String reason = condition.reason();
        if (!deployment.hasDeadline()
                || deployment.paused()
                || deployment.deleting()
                || !condition.exists()
                || reason.equals(NEW_AVAILABLE)
                || reason.equals(TIMED_OUT)) {
            return Optional.empty();
        }
        return deadline(deployment, condition)
                .filter(deadline -> !now.isAfter(deadline))
                .map(deadline -> Duration.between(now, deadline).plusSeconds(1));
    }

    /**
     * Keeps a condition with the same status and reason as it is; moves a changed one to the end.
     */
    private void set(String type, String value, String reason, String message) {
        set(type, value, reason, message, now);
    }

    private void set(String type, String value, String reason, String message, Instant at) {
        Condition before = edited.condition(type);
        if (before.status().equals(value) && before.reason().equals(reason)) {
            return;
        }
        String transition =
                before.status().equals(value) ? before.lastTransitionTime() : KubeObject.time(at);
        Conditions.remove(status, type);
        ArrayNode conditions = status.withArrayProperty("conditions");
        conditions.add(
                Json.of(
                        "type", type,
                        "status", value,
                        "lastUpdateTime", KubeObject.time(at),
                        "lastTransitionTime", transition,
                        "reason", reason,
                        "message", message));
    }

    /** Records that a ReplicaSet couldn't be created. */
    void failed(String message) {
        if (deployment.hasDeadline()) {
            set(PROGRESSING, "False", "ReplicaSetCreateError", message);
        }
    }

    /**
     * Counts a ReplicaSet name that another template has taken. The count is part of the hash, so
     * the next name differs.
     */
    void collided() {
        status.put("collisionCount", edited.collisionCount() + 1);
    }
}
