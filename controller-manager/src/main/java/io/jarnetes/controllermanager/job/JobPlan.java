package io.jarnetes.controllermanager.job;

import io.jarnetes.controllermanager.framework.Conditions;
import io.jarnetes.controllermanager.framework.DeletionOrder;
import io.jarnetes.kubemodel.Condition;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** Decides the next step of a Job: its new status, and what to do with its pods. */
final class JobPlan {

    /** Value of {@link Creation#failures} for Jobs whose indexes have no limit of their own. */
    static final int NOT_COUNTED = -1;

    /** At most this many pods are created or removed in one step. */
    private static final int MOST_CHANGED = 500;

    /**
     * A pod to create.
     *
     * @param index {@link JobPods#NO_INDEX} for a Job without indexes
     * @param failures of the index so far; {@link #NOT_COUNTED} to leave them out
     * @param ignored failures that the failure policy doesn't count
     */
    record Creation(int index, int failures, int ignored) {}

    /**
     * What to do: first the deletions, then the status, then the rest.
     *
     * @param delete active pods of a Job that has ended; they are counted when they are gone
     * @param status the whole new status
     * @param backoff the input for the next step, once the status is written
     * @param release pods whose finalizer can be removed once the status is written
     * @param drop superfluous active pods; their finalizer is removed first, so they don't count
     * @param create pods to create
     * @param events about the Job
     * @param again when to decide again; null to wait for the next change
     */
    record Decision(
            List<Pod> delete,
            ObjectNode status,
            PodBackoff backoff,
            List<Pod> release,
            List<Pod> drop,
            List<Creation> create,
            List<Event> events,
            @Nullable Duration again) {}

    /** An event about the Job. */
    record Event(boolean warning, String reason, String message) {}

    /** How a Job ends. */
    private record End(boolean success, String reason, String message) {}

    private final Job job;
    private final JobPods pods;
    private final Set<String> stuck;
    private final Instant now;
    private final ObjectNode status;
    private final ObjectNode uncounted;

    /** Reads the edited state of {@link #status}. */
    private final Job edited;

    private final @Nullable JobIndexes indexes;
    private final List<Pod> delete = new ArrayList<>();
    private final List<Pod> drop = new ArrayList<>();
    private final List<Pod> release = new ArrayList<>();
    private final List<Creation> create = new ArrayList<>();
    private final List<Event> events = new ArrayList<>();
    private PodBackoff backoff;
    private int succeeded;
    private int failed;
    private @Nullable Duration again;

    private JobPlan(Job job, List<Pod> owned, Set<String> stuck, PodBackoff backoff, Instant now) {
        this.stuck = stuck;
        this.job = job;
        this.pods = new JobPods(job, owned);
        this.now = now;
        this.backoff = backoff;
        this.status = job.copyOfStatus();
        this.uncounted = status.withObjectProperty("uncountedTerminatedPods");
        this.edited = new Job(KubeObject.of(Json.of("status", status)));
        this.indexes = job.indexed() ? new JobIndexes(pods) : null;
    }

    /**
     * @param owned the pods that the Job controls
     * @param settled whether the pods include all our earlier creations and deletions
     * @param stuck the UIDs of pods that couldn't be deleted, and so stay active
     * @param backoff the one from the last step
     */
    static Decision decide(
            Job job,
            List<Pod> owned,
            boolean settled,
            Set<String> stuck,
            PodBackoff backoff,
            Instant now) {
        JobPlan plan = new JobPlan(job, owned, stuck, backoff, now);
        plan.decide(settled);
        return new Decision(
                plan.delete,
                plan.status,
                plan.backoff,
                plan.release,
                plan.drop,
                plan.create,
                plan.events,
                plan.again);
    }

    private void decide(boolean settled) {
        boolean suspended = job.suspended();
        if (!suspended && edited.startTime().isEmpty()) {
            status.put("startTime", KubeObject.time(now));
        }
        count();
        List<Pod> active = pods.active();
        End end = end();
        if (end != null) {
            delete.addAll(active);
            // The Job can't be over while some of our creations aren't visible yet.
            end = settled && stuck.isEmpty() ? end : null;
        } else {
            boolean managed = settled && !job.deleting();
            if (managed) {
                manage(suspended, active);
            }
            if (complete(active.size() - drop.size() + stuck.size() + create.size())) {
                end =
                        new End(
                                true,
                                "CompletionsReached",
                                "Reached expected number of succeeded pods");
            } else if (managed) {
                suspension(suspended);
            }
            deadlineLeft().ifPresent(this::sooner);
        }
        numbers(active);
        release.addAll(
                new JobTally(pods, indexes, status)
                        .track(end != null, end != null && !end.success()));
        if (end != null) {
            conclude(end);
        }
    }

    /** Counts all pods: those counted earlier, those being counted, and new ones. */
    private void count() {
        List<String> knownGood = edited.uncountedSucceeded();
        List<String> knownBad = edited.uncountedFailed();
        List<Pod> good = pods.fresh(knownGood, pod -> pod.succeeded());
        List<Pod> bad = pods.fresh(knownBad, pods::failed);
        succeeded = edited.succeeded() + good.size() + knownGood.size();
        failed = edited.failed() + knownBad.size();
        failed += (int) bad.stream().filter(pod -> FailurePolicy.match(job, pod).counts()).count();
        backoff = backoff.after(good, bad);
        if (indexes != null) {
            succeeded = indexes.succeeded().size();
        }
    }

    /**
     * How the Job ends: as decided earlier, or because a limit is exceeded now; null if it
     * continues.
     */
    private @Nullable End end() {
        Condition met = edited.condition("SuccessCriteriaMet");
        if (met.isTrue()) {
            return new End(true, met.reason(), met.message());
        }
        Condition target = edited.condition("FailureTarget");
        if (target.isTrue()) {
            return new End(false, target.reason(), target.message());
        }
        for (Pod pod : pods.all()) {
            String message = pods.failed(pod) ? FailurePolicy.match(job, pod).message() : null;
            if (message != null) {
                return new End(false, "PodFailurePolicy", message);
            }
        }
        End limit = limit();
        return limit == null && indexes != null ? byIndexes(indexes) : limit;
    }

    private @Nullable End limit() {
        int most = job.backoffLimit();
        boolean inPlace = job.restartsInPlace();
        if (failed > most || inPlace && pods.restarts() >= Math.max(1, most)) {
            return new End(
                    false, "BackoffLimitExceeded", "Job has reached the specified backoff limit");
        }
        if (deadlineLeft().map(left -> !left.isPositive()).orElse(false)) {
            return new End(
                    false, "DeadlineExceeded", "Job was active longer than specified deadline");
        }
        return null;
    }

    private @Nullable End byIndexes(JobIndexes of) {
        int lost = of.failed().size();
        Long most = job.maxFailedIndexes();
        if (pods.perIndex() && most != null && lost > most) {
            return new End(
                    false,
                    "MaxFailedIndexesExceeded",
                    "Job has exceeded the specified maximal number of failed indexes");
        }
        if (pods.perIndex() && lost > 0 && lost + succeeded >= pods.completions()) {
            return new End(false, "FailedIndexes", "Job has failed indexes");
        }
        String rule = SuccessPolicy.met(job.successRules(), pods.completions(), of.succeeded());
        return rule == null ? null : new End(true, "SuccessPolicy", rule);
    }

    private Optional<Duration> deadlineLeft() {
        Long seconds = job.activeDeadlineSeconds();
        if (seconds == null || job.suspended()) {
            return Optional.empty();
        }
        // Bounded, so that the sum can't overflow.
        long bounded = Math.min(seconds, Integer.MAX_VALUE);
        return edited.startTime().map(start -> Duration.between(now, start.plusSeconds(bounded)));
    }

    private void sooner(Duration delay) {
        if (again == null || delay.compareTo(again) < 0) {
            again = delay;
        }
    }

    private boolean complete(int active) {
        Long completions = job.completions();
        // If the Job has no number of completions, one success means that the work is done.
        long wanted = completions == null ? 1 : completions;
        return succeeded >= wanted && active == 0;
    }

    /** Either removes superfluous pods or creates missing ones, never both in one step. */
    private void manage(boolean suspended, List<Pod> active) {
        if (suspended) {
            drop.addAll(active);
            return;
        }
        int wanted = wanted(active.size());
        List<Pod> excess = excess(active, Math.max(0, active.size() - wanted));
        if (!excess.isEmpty()) {
            drop.addAll(excess.subList(0, Math.min(excess.size(), MOST_CHANGED)));
            return;
        }
        int leaving = job.replacesOnlyFailed() ? pods.terminating().size() : 0;
        int missing = Math.min(wanted - leaving - active.size(), MOST_CHANGED);
        if (missing <= 0) {
            return;
        }
        Duration wait = pods.perIndex() ? Duration.ZERO : backoff.left(now);
        if (wait.isPositive()) {
            sooner(wait);
        } else if (indexes == null) {
            for (int i = 0; i < missing; i++) {
                create.add(new Creation(JobPods.NO_INDEX, NOT_COUNTED, 0));
            }
        } else {
            next(indexes, missing);
        }
    }

    private int wanted(int active) {
        int parallelism = job.parallelism();
        Long completions = job.completions();
        if (completions != null) {
            return Math.clamp(completions - succeeded, 0, Math.max(0, parallelism));
        }
        // After the first success, the other pods finish by themselves and no more are created.
        return succeeded > 0 ? active : parallelism;
    }

    private List<Pod> excess(List<Pod> active, int least) {
        List<Pod> excess = new ArrayList<>();
        List<Pod> left = new ArrayList<>(active);
        if (indexes != null) {
            excess.addAll(indexes.superfluous());
            left.removeAll(Set.copyOf(excess));
        }
        if (excess.size() < least) {
            excess.addAll(DeletionOrder.youngest(left, least - excess.size()));
        }
        return excess;
    }

    private void next(JobIndexes of, int missing) {
        Duration first = null;
        for (int index : of.pending(missing)) {
            Duration wait = of.backoff(index, now);
            if (wait.isZero()) {
                create.add(of.creation(index));
            } else if (first == null || wait.compareTo(first) < 0) {
                first = wait;
            }
        }
        if (first != null) {
            sooner(first);
        }
    }

    private void suspension(boolean suspended) {
        boolean was = edited.conditionTrue("Suspended");
        if (suspended && !was) {
            set("Suspended", "True", "JobSuspended", "Job suspended");
            status.remove("startTime");
            events.add(new Event(false, "Suspended", "Job suspended"));
        } else if (!suspended && was) {
            set("Suspended", "False", "JobResumed", "Job resumed");
            // activeDeadlineSeconds counts from this time.
            status.put("startTime", KubeObject.time(now));
            events.add(new Event(false, "Resumed", "Job resumed"));
        }
    }

    private void numbers(List<Pod> active) {
        Set<String> leaving = new HashSet<>();
        delete.forEach(pod -> leaving.add(pod.uid()));
        drop.forEach(pod -> leaving.add(pod.uid()));
        leaving.removeAll(stuck);
        List<Pod> left = active.stream().filter(pod -> !leaving.contains(pod.uid())).toList();
        Trees.putCount(status, "active", left.size());
        status.put("ready", (int) left.stream().filter(Pod::ready).count());
        status.put("terminating", pods.terminating().size() + leaving.size());
    }

    /**
     * First sets the condition that announces the end. The final one follows when every pod is
     * counted and gone.
     */
    private void conclude(End end) {
        String aim = end.success() ? "SuccessCriteriaMet" : "FailureTarget";
        set(aim, "True", end.reason(), end.message());
        if (!uncounted.isEmpty() || !release.isEmpty() || edited.terminating() > 0) {
            return;
        }
        if (!end.success()) {
            set("Failed", "True", end.reason(), end.message());
            events.add(new Event(true, end.reason(), end.message()));
            return;
        }
        set("Complete", "True", end.reason(), end.message());
        status.put("completionTime", KubeObject.time(now));
        Long completions = job.completions();
        if (completions != null && edited.succeeded() > completions) {
            events.add(
                    new Event(
                            true,
                            "TooManySucceededPods",
                            "Too many succeeded pods running after completion count reached"));
        }
        events.add(new Event(false, "Completed", "Job completed"));
    }

    private void set(String type, String value, String reason, String message) {
        if (Conditions.set(status, type, value, reason, message, now)
                && edited.condition(type).tree() instanceof ObjectNode condition) {
            condition.put("lastProbeTime", KubeObject.time(now));
        }
    }
}
