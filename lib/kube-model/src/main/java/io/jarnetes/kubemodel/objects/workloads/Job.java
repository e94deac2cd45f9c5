package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.LabelSelector;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.FailureRule;
import io.jarnetes.kubemodel.parts.SuccessRule;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A Job. */
public final class Job extends KubeObject {

    public Job(KubeObject object) {
        super(object);
    }

    public LabelSelector selector() {
        return LabelSelector.of(at("spec", "selector"));
    }

    public JsonNode template() {
        return at("spec", "template");
    }

    /** Whether containers that failed are started again in the same pod. */
    public boolean restartsInPlace() {
        return text("spec", "template", "spec", "restartPolicy").equals("OnFailure");
    }

    /** Whether a controller other than the built-in one manages it. */
    public boolean external() {
        return present("spec", "managedBy")
                && !text("spec", "managedBy").equals("kubernetes.io/job-controller");
    }

    public boolean suspended() {
        return flag("spec", "suspend");
    }

    public int parallelism() {
        return number(1, "spec", "parallelism");
    }

    /** How many pods must succeed; null where one success is enough. */
    public @Nullable Long completions() {
        return Trees.optional(tree(), "spec", "completions");
    }

    /** Whether each pod has an index, and each index has to succeed. */
    public boolean indexed() {
        return text("spec", "completionMode").equals("Indexed");
    }

    public int backoffLimit() {
        return number(6, "spec", "backoffLimit");
    }

    /** How often each index may fail; null where only the whole Job has a limit. */
    public @Nullable Long backoffLimitPerIndex() {
        return Trees.optional(tree(), "spec", "backoffLimitPerIndex");
    }

    public @Nullable Long maxFailedIndexes() {
        return Trees.optional(tree(), "spec", "maxFailedIndexes");
    }

    public @Nullable Long activeDeadlineSeconds() {
        return Trees.optional(tree(), "spec", "activeDeadlineSeconds");
    }

    public @Nullable Long ttlSecondsAfterFinished() {
        return Trees.optional(tree(), "spec", "ttlSecondsAfterFinished");
    }

    /** Whether a pod is replaced only once it has failed, not already while it is terminating. */
    public boolean replacesOnlyFailed() {
        return text("spec", "podReplacementPolicy").equals("Failed")
                || present("spec", "podFailurePolicy");
    }

    public List<FailureRule> failureRules() {
        return Trees.all(at("spec", "podFailurePolicy", "rules"), FailureRule::new);
    }

    public List<SuccessRule> successRules() {
        return Trees.all(at("spec", "successPolicy", "rules"), SuccessRule::new);
    }

    public boolean finished() {
        return conditionTrue("Complete") || conditionTrue("Failed");
    }

    public Optional<Instant> startTime() {
        return time(at("status", "startTime"));
    }

    /** How many succeeded pods are counted already. */
    public int succeeded() {
        return number(0, "status", "succeeded");
    }

    /** How many failed pods are counted already. */
    public int failed() {
        return number(0, "status", "failed");
    }

    /** How many pods are being deleted. */
    public int terminating() {
        return number(0, "status", "terminating");
    }

    /** UIDs of succeeded pods that are not counted yet. */
    public List<String> uncountedSucceeded() {
        return Trees.texts(tree(), "status", "uncountedTerminatedPods", "succeeded");
    }

    /** UIDs of failed pods that are not counted yet. */
    public List<String> uncountedFailed() {
        return Trees.texts(tree(), "status", "uncountedTerminatedPods", "failed");
    }

    /** When it was completed, as the API writes it; empty before. */
    public String completionTime() {
        return text("status", "completionTime");
    }

    /** Indexes that succeeded, such as {@code 1,3-5}. */
    public String completedIndexes() {
        return text("status", "completedIndexes");
    }

    /** Indexes that failed, such as {@code 1,3-5}. */
    public String failedIndexes() {
        return text("status", "failedIndexes");
    }
}
