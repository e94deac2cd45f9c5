package io.jarnetes.controllermanager.job;

import io.jarnetes.controllermanager.framework.DeletionOrder;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Job;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The indexes of an indexed Job: which are done, which have failed, which come next. */
final class JobIndexes {

    static final String FAILURES = "batch.kubernetes.io/job-index-failure-count";
    static final String IGNORED = "batch.kubernetes.io/job-index-ignored-failure-count";

    private final JobPods pods;
    private final SortedSet<Integer> before;
    private final SortedSet<Integer> succeeded;
    private final SortedSet<Integer> failed;

    /**
     * The last failed pod of each index, kept until its successor has taken over its failure
     * counts.
     */
    private final Map<Integer, Pod> replaced = new HashMap<>();

    JobIndexes(JobPods pods) {
        this.pods = pods;
        Job job = pods.job();
        before = CompletedIndexes.parse(job.completedIndexes(), pods.completions());
        succeeded = new TreeSet<>(before);
        failed = CompletedIndexes.parse(job.failedIndexes(), pods.completions());
        for (Pod pod : pods.all()) {
            if (!JobPods.tracked(pod) || !pods.valid(pod)) {
                continue;
            }
            if (pod.succeeded()) {
                succeeded.add(JobPods.index(pod));
            } else if (pods.perIndex() && failsIndex(pod)) {
                failed.add(JobPods.index(pod));
            }
        }
        if (pods.perIndex()) {
            findReplaced();
        }
    }

    private boolean failsIndex(Pod pod) {
        if (!pods.failed(pod)) {
            return false;
        }
        FailurePolicy.Match match = FailurePolicy.match(pods.job(), pod);
        Long most = pods.job().backoffLimitPerIndex();
        return match.failsIndex()
                || (match.counts() && count(pod, FAILURES) >= (most == null ? 0 : most));
    }

    private static int count(Pod pod, String annotation) {
        String text = pod.annotation(annotation);
        return text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
    }

    private static int allFailures(Pod pod) {
        return count(pod, FAILURES) + count(pod, IGNORED);
    }

    /** Finds the last failed pod of each index that needs a successor. */
    private void findReplaced() {
        Set<Integer> active = indexes(pods.active());
        for (Pod pod : pods.fresh(List.of(), pods::failed)) {
            int index = JobPods.index(pod);
            if (succeeded.contains(index) || failed.contains(index) || active.contains(index)) {
                continue;
            }
            Pod other = replaced.get(index);
            if (other == null
                    || allFailures(other) <= allFailures(pod)
                            && !JobPods.finishedAt(pod).isBefore(JobPods.finishedAt(other))) {
                replaced.put(index, pod);
            }
        }
    }

    private static Set<Integer> indexes(List<Pod> of) {
        Set<Integer> indexes = new HashSet<>();
        of.forEach(pod -> indexes.add(JobPods.index(pod)));
        return indexes;
    }

    /** The succeeded indexes according to the status. */
    SortedSet<Integer> before() {
        return before;
    }

    /** The succeeded indexes, including those of pods that have succeeded since. */
    SortedSet<Integer> succeeded() {
        return succeeded;
    }

    SortedSet<Integer> failed() {
        return failed;
    }

    /** Whether a failed pod must stay until its successor exists. */
    boolean kept(Pod pod) {
        Pod last = replaced.get(JobPods.index(pod));
        return last != null && last.uid().equals(pod.uid());
    }

    /** The lowest indexes that neither have a pod nor are finished. */
    List<Integer> pending(int count) {
        Set<Integer> taken = new HashSet<>(succeeded);
        taken.addAll(failed);
        taken.addAll(indexes(pods.active()));
        if (pods.job().replacesOnlyFailed()) {
            taken.addAll(indexes(pods.terminating()));
        }
        List<Integer> pending = new ArrayList<>();
        for (int i = 0; i < pods.completions() && pending.size() < count; i++) {
            if (!taken.contains(i)) {
                pending.add(i);
            }
        }
        return pending;
    }

    /** How long an index must wait for its next pod. */
    Duration backoff(int index, Instant now) {
        Pod last = replaced.get(index);
        return last == null
                ? Duration.ZERO
                : PodBackoff.left(allFailures(last) + 1, JobPods.finishedAt(last), now);
    }

    /** The next pod of an index, with the failure counts that it takes over. */
    JobPlan.Creation creation(int index) {
        if (!pods.perIndex()) {
            return new JobPlan.Creation(index, JobPlan.NOT_COUNTED, 0);
        }
        Pod last = replaced.get(index);
        if (last == null) {
            return new JobPlan.Creation(index, 0, 0);
        }
        boolean counts = FailurePolicy.match(pods.job(), last).counts();
        return new JobPlan.Creation(
                index,
                count(last, FAILURES) + (counts ? 1 : 0),
                count(last, IGNORED) + (counts ? 0 : 1));
    }

    /**
     * Active pods whose index the Job doesn't have, and all but one of those that share an index.
     */
    List<Pod> superfluous() {
        List<Pod> superfluous = new ArrayList<>();
        Map<Integer, List<Pod>> byIndex = new TreeMap<>();
        for (Pod pod : pods.active()) {
            if (pods.valid(pod)) {
                byIndex.computeIfAbsent(JobPods.index(pod), i -> new ArrayList<>()).add(pod);
            } else {
                superfluous.add(pod);
            }
        }
        for (List<Pod> same : byIndex.values()) {
            superfluous.addAll(DeletionOrder.youngest(same, same.size() - 1));
        }
        return superfluous;
    }
}
