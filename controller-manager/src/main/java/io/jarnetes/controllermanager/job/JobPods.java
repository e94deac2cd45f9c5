package io.jarnetes.controllermanager.job;

import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Job;
import io.jarnetes.kubemodel.parts.Container;
import io.jarnetes.kubemodel.parts.ContainerStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The pods of a Job, and the rules by which they count. */
final class JobPods {

    static final String FINALIZER = "batch.kubernetes.io/job-tracking";
    static final String INDEX = "batch.kubernetes.io/job-completion-index";
    static final int NO_INDEX = -1;
    private static final Pattern NUMBER = Pattern.compile("\\d{1,9}");

    private final Job job;
    private final List<Pod> all;

    /**
     * @param pods the pods that the Job controls
     */
    JobPods(Job job, List<Pod> pods) {
        this.job = job;
        List<Pod> sorted = new ArrayList<>(pods);
        if (job.indexed()) {
            sorted.sort(Comparator.comparingInt(JobPods::index));
        }
        this.all = List.copyOf(sorted);
    }

    Job job() {
        return job;
    }

    /** All pods; those of an indexed Job are sorted by index. */
    List<Pod> all() {
        return all;
    }

    List<Pod> active() {
        return all.stream().filter(Pod::active).toList();
    }

    List<Pod> terminating() {
        return all.stream().filter(Pod::terminating).toList();
    }

    /** For an indexed Job, which always has a number of completions. */
    int completions() {
        Long completions = job.completions();
        return completions == null ? 0 : completions.intValue();
    }

    /** Whether each index has a back-off and a limit of its own. */
    boolean perIndex() {
        return job.indexed() && job.backoffLimitPerIndex() != null;
    }

    /** Whether the pod hasn't been counted yet, so that it still has the finalizer. */
    static boolean tracked(Pod pod) {
        return pod.finalizers().contains(FINALIZER);
    }

    static int index(Pod pod) {
        String text = pod.annotation(INDEX);
        return NUMBER.matcher(text).matches() ? Integer.parseInt(text) : NO_INDEX;
    }

    /** Whether a pod counts for the Job; in an indexed Job, only pods with a valid index do. */
    boolean valid(Pod pod) {
        int index = index(pod);
        return !job.indexed() || index != NO_INDEX && index < completions();
    }

    /**
     * Whether the pod has failed. Unless the Job says otherwise, a deleted pod counts as failed at
     * once, since a pod without a node never reaches the phase Failed.
     */
    boolean failed(Pod pod) {
        if (pod.failed()) {
            return true;
        }
        return !job.replacesOnlyFailed() && pod.deleting() && !pod.succeeded();
    }

    /** Pods to be counted that the status doesn't list yet. */
    List<Pod> fresh(List<String> uncounted, Predicate<Pod> which) {
        Set<String> listed = Set.copyOf(uncounted);
        return all.stream()
                .filter(pod -> tracked(pod) && !listed.contains(pod.uid()) && valid(pod))
                .filter(which)
                .toList();
    }

    /** The restarts of all pods, where containers are restarted in place. */
    int restarts() {
        int sum = 0;
        for (Pod pod : all) {
            if (pod.running() || pod.pending()) {
                sum += restarts(pod.initContainerStatuses()) + restarts(pod.containerStatuses());
            }
        }
        return sum;
    }

    private static int restarts(List<ContainerStatus> containers) {
        return containers.stream().mapToInt(ContainerStatus::restartCount).sum();
    }

    /**
     * When the pod ended: by its containers, otherwise by its Ready condition, otherwise by its
     * deletion.
     */
    static Instant finishedAt(Pod pod) {
        return byContainers(pod)
                .or(() -> notReadySince(pod))
                .or(() -> deletedAt(pod))
                .orElse(pod.creationTimestamp());
    }

    private static Optional<Instant> byContainers(Pod pod) {
        Set<String> sidecars = new HashSet<>();
        for (Container container : pod.initContainers()) {
            if (container.sidecar()) {
                sidecars.add(container.name());
            }
        }
        List<ContainerStatus> statuses = new ArrayList<>(pod.containerStatuses());
        for (ContainerStatus status : pod.initContainerStatuses()) {
            if (sidecars.contains(status.name())) {
                statuses.add(status);
            }
        }
        Instant last = null;
        for (ContainerStatus status : statuses) {
            Instant ended = status.finishedAt().orElse(null);
            if (ended == null) {
                return Optional.empty();
            }
            last = last == null || ended.isAfter(last) ? ended : last;
        }
        return Optional.ofNullable(last);
    }

    private static Optional<Instant> notReadySince(Pod pod) {
        return pod.condition("Ready").isFalse() ? pod.readyChanged() : Optional.empty();
    }

    private static Optional<Instant> deletedAt(Pod pod) {
        Long grace = pod.deletionGracePeriodSeconds();
        return pod.deletionTimestamp().map(at -> at.minusSeconds(grace == null ? 0 : grace));
    }
}
