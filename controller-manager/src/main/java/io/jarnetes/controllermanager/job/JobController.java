package io.jarnetes.controllermanager.job;

import io.jarnetes.controllermanager.framework.Adoption;
import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.LastWrite;
import io.jarnetes.controllermanager.framework.OwnWrites;
import io.jarnetes.controllermanager.framework.OwnedObjects;
import io.jarnetes.controllermanager.framework.PodControl;
import io.jarnetes.controllermanager.framework.SlowStart;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.Pod;
import io.jarnetes.kubemodel.objects.workloads.Job;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.node.ObjectNode;

/** Watches Jobs and pods, and carries out what {@link JobPlan} decides. */
public final class JobController implements Controller {

    private static final String ACCOUNT = "job-controller";

    /** Unlike other controllers, upstream's Job controller never waits longer after a failure. */
    private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

    /** The UID tells a Job from an earlier one with its name. */
    private record Failures(String uid, PodBackoff backoff) {}

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer jobs;
    private final Informer pods;
    private final OwnedObjects owned;
    private final OwnWrites writes;
    private final PodControl control;
    private final Adoption adoption;
    private final Keyed keyed;
    private final Keyed orphans;

    /** By the Job's key. */
    private final Map<String, Failures> backoffs = new ConcurrentHashMap<>();

    private final LastWrite written;

    private JobController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.jobs = context.informer(Resource.JOBS);
        this.pods = context.informer(Resource.PODS);
        this.written = new LastWrite(jobs);
        this.writes = new OwnWrites(pods, context.monotonic());
        this.control = new PodControl(client, events, writes);
        this.adoption =
                new Adoption(client, Resource.JOBS, Resource.PODS, List.of(JobPods.FINALIZER));
        this.keyed = new Keyed(context, "job", Tunable.JOB_SYNCS, this::reconcile).watch(jobs);
        this.orphans = new Keyed(context, "job_orphan_pod", Tunable.JOB_SYNCS, this::orphan);
        this.owned = OwnedObjects.follow(jobs, pods, keyed::addPaced);
        jobs.handle(new JobHandler());
        pods.handle(
                Informer.Handler.of(pod -> {
                    if (JobPods.tracked(new Pod(pod))) {
                        orphans.add(pod.key());
                    }
                }));
    }

    public static Controller start(ControllerContext context) {
        JobController controller = new JobController(context);
        controller.keyed.start();
        controller.orphans.start();
        return controller;
    }

    private void reconcile(String key) {
        // Ask these before reading anything: then it is at least as new as our own writes.
        boolean current = written.seen(key);
        boolean settled = writes.settled(key);
        Job job = jobs.get(key).map(Job::new).orElse(null);
        if (job == null) {
            writes.forget(key);
            written.forget(key);
            backoffs.remove(key);
            keyed.read(key, 0);
            return;
        }
        if (job.external() || !current) {
            // With a status older than our last write, pods that have ended would count as missing.
            return;
        }
        if (job.finished()) {
            backoffs.remove(key);
            return;
        }
        List<Pod> candidates = Pod.all(owned.candidates(job));
        keyed.read(key, candidates.size());
        List<Pod> mine = adoption.claim(job, job.selector(), candidates);
        if (!mine.stream().allMatch(pod -> pod.controlledBy(job.uid()))) {
            // A pod that was just adopted counts once the informer shows its new finalizer.
            return;
        }
        try {
            step(job, mine, settled);
        } catch (ApiException e) {
            keyed.addAfter(key, LONGEST_RETRY);
            throw e;
        }
    }

    private void step(Job job, List<Pod> mine, boolean settled) {
        Failures known = backoffs.get(job.key());
        PodBackoff backoff =
                known != null && known.uid().equals(job.uid()) ? known.backoff() : PodBackoff.NONE;
        Instant now = clock.instant();
        JobPlan.Decision planned = JobPlan.decide(job, mine, settled, Set.of(), backoff, now);
        Duration again = planned.again();
        if (again != null) {
            keyed.addAfter(job.key(), again.plusMillis(1));
        }
        Attempts attempts = new Attempts();
        Set<String> stuck = remove(job, planned, attempts);
        JobPlan.Decision decision =
                stuck.isEmpty() ? planned : JobPlan.decide(job, mine, settled, stuck, backoff, now);
        report(job, decision);
        decision.release().forEach(pod -> attempts.run(() -> release(pod)));
        attempts.run(() -> create(job, decision.create()));
        attempts.finish();
    }

    /** Deletes pods in parallel, and returns the UIDs of those that stay. */
    private Set<String> remove(Job job, JobPlan.Decision decision, Attempts attempts) {
        Set<String> stuck = ConcurrentHashMap.newKeySet();
        List<Runnable> tasks = new ArrayList<>();
        boolean uncounted = !decision.drop().isEmpty();
        for (Pod pod : uncounted ? decision.drop() : decision.delete()) {
            stuck.add(pod.uid());
            tasks.add(() -> {
                if (uncounted) {
                    release(pod);
                }
                control.delete(job, pod);
                stuck.remove(pod.uid());
            });
        }
        attempts.run(() -> SlowStart.all(tasks));
        return stuck;
    }

    private void report(Job job, JobPlan.Decision decision) {
        if (!Trees.same(decision.status(), job.status())) {
            ObjectNode tree = job.copy();
            tree.set("status", decision.status());
            written.wrote(job.key(), client.update(Resource.JOBS, tree, "status"));
            backoffs.put(job.key(), new Failures(job.uid(), decision.backoff()));
        }
        for (JobPlan.Event event : decision.events()) {
            if (event.warning()) {
                events.warning(job, event.reason(), event.message());
            } else {
                events.normal(job, event.reason(), event.message());
            }
        }
    }

    /**
     * Removes the finalizer of a pod that no Job will count any more, because it has no owner or
     * its Job is over.
     */
    private void orphan(String key) {
        Pod pod = pods.get(key).map(Pod::new).orElse(null);
        if (pod == null || !JobPods.tracked(pod)) {
            return;
        }
        OwnerReference owner = pod.controller();
        if (owner != null) {
            if (!owner.kind().equals(Resource.JOBS.kind())
                    || !owner.apiVersion().equals(Resource.JOBS.apiVersion())) {
                return;
            }
            Job job =
                    jobs.get(pod.namespace(), owner.name())
                            .filter(found -> found.uid().equals(owner.uid()))
                            .map(Job::new)
                            .orElse(null);
            if (job != null && (job.external() || !job.finished())) {
                return;
            }
        }
        release(pod);
    }

    /** When a Job is gone or finished, its pods may still need their finalizer removed. */
    private final class JobHandler implements Informer.Handler {

        @Override
        public void added(KubeObject job) {}

        @Override
        public void updated(KubeObject before, KubeObject after) {
            if (new Job(after).finished()) {
                orphaned(after);
            }
        }

        @Override
        public void deleted(KubeObject job) {
            orphaned(job);
        }

        private void orphaned(KubeObject job) {
            owned.of(job).forEach(pod -> orphans.add(pod.key()));
        }
    }

    private void create(Job job, List<JobPlan.Creation> creations) {
        Deque<JobPlan.Creation> left = new ArrayDeque<>(creations);
        SlowStart.run(
                creations.size(),
                () -> {
                    JobPlan.Creation creation;
                    synchronized (left) {
                        creation = left.removeFirst();
                    }
                    var unused = control.create(job, JobPod.of(job, creation));
                });
    }

    /** Removes the finalizer of a pod that has been counted, or that nobody will count. */
    private void release(Pod pod) {
        List<String> finalizers = new ArrayList<>(pod.finalizers());
        if (!finalizers.remove(JobPods.FINALIZER)) {
            return;
        }
        try {
            client.patch(
                    Resource.PODS.path(pod),
                    ApiClient.Patch.STRATEGIC,
                    Json.of(
                            "metadata",
                            Json.of(
                                    "uid",
                                    pod.uid(),
                                    "$deleteFromPrimitiveList/finalizers",
                                    List.of(JobPods.FINALIZER))));
        } catch (ApiException e) {
            if (!e.notFound()) {
                throw e;
            }
        }
    }

    @Override
    public void close() {
        keyed.close();
        orphans.close();
    }
}
