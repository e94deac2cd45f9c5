package io.jarnetes.controllermanager.job;

import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Counts each finished pod exactly once, in three steps: list its UID in the status, remove its
 * finalizer, add it to the count.
 */
final class JobTally {

    /** Like upstream, lists at most this many pods in the status at a time. */
    private static final int MOST_UNCOUNTED = 500;

    private final JobPods pods;
    private final @Nullable JobIndexes indexes;
    private final ObjectNode status;
    private final ObjectNode uncounted;

    /**
     * @param status is changed
     */
    JobTally(JobPods pods, @Nullable JobIndexes indexes, ObjectNode status) {
        this.pods = pods;
        this.indexes = indexes;
        this.status = status;
        this.uncounted = status.withObjectProperty("uncountedTerminatedPods");
    }

    /**
     * Moves all pods one step further.
     *
     * @param ended whether the Job is over, so that all pods can be released
     * @param failing whether running pods count as failed, because the Job has failed
     * @return the pods whose finalizer can be removed
     */
    List<Pod> track(boolean ended, boolean failing) {
        Set<String> tracked = new HashSet<>();
        pods.all().stream().filter(JobPods::tracked).forEach(pod -> tracked.add(pod.uid()));
        counted("succeeded", tracked);
        counted("failed", tracked);
        Set<Integer> done = new TreeSet<>(indexes == null ? Set.of() : indexes.before());
        List<Pod> release = new ArrayList<>();
        int named = 0;
        for (Pod pod : pods.all()) {
            if (named >= MOST_UNCOUNTED || !JobPods.tracked(pod) || !releasable(pod, ended)) {
                continue;
            }
            release.add(pod);
            if (pod.succeeded() && !contains("failed", pod)) {
                named += succeeded(pod, done) ? 1 : 0;
            } else if (pods.failed(pod) || failing) {
                named += failed(pod) ? 1 : 0;
            }
        }
        if (indexes != null) {
            write(indexes, done);
        }
        return release;
    }

    private void write(JobIndexes of, Set<Integer> done) {
        if (done.isEmpty()) {
            status.remove("completedIndexes");
        } else {
            status.put("completedIndexes", CompletedIndexes.text(done));
        }
        Trees.putCount(status, "succeeded", done.size());
        if (pods.perIndex()) {
            status.put("failedIndexes", CompletedIndexes.text(of.failed()));
        }
    }

    private boolean releasable(Pod pod, boolean ended) {
        if (ended || pods.job().deleting() || pod.succeeded()) {
            return true;
        }
        return pods.failed(pod) && (indexes == null || !indexes.kept(pod));
    }

    /** Records a succeeded pod; returns whether it is new. An index counts only once. */
    private boolean succeeded(Pod pod, Set<Integer> done) {
        if (indexes != null) {
            return pods.valid(pod) && done.add(JobPods.index(pod));
        }
        return name("succeeded", pod);
    }

    private boolean failed(Pod pod) {
        return pods.valid(pod)
                && FailurePolicy.match(pods.job(), pod).counts()
                && name("failed", pod);
    }

    private boolean contains(String list, Pod pod) {
        return Trees.texts(uncounted, list).contains(pod.uid());
    }

    private boolean name(String list, Pod pod) {
        if (contains(list, pod)) {
            return false;
        }
        uncounted.withArrayProperty(list).add(pod.uid());
        return true;
    }

    /** Turns listed pods whose finalizer is gone into a number. */
    private void counted(String field, Set<String> tracked) {
        if (!(uncounted.path(field) instanceof ArrayNode list)) {
            return;
        }
        int counted = 0;
        for (int i = list.size() - 1; i >= 0; i--) {
            if (!tracked.contains(Trees.text(list.path(i)))) {
                list.remove(i);
                counted++;
            }
        }
        if (list.isEmpty()) {
            uncounted.remove(field);
        }
        Trees.putCount(status, field, Trees.integer(status, 0, field) + counted);
    }
}
