package io.jarnetes.controllermanager.job;

import io.jarnetes.controllermanager.framework.Attempts;
import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.LastWrite;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.ApiException;
import io.jarnetes.kubeclient.EventRecorder;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.CronSchedule;
import io.jarnetes.kubemodel.Json;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.OwnerReference;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.objects.workloads.CronJob;
import io.jarnetes.kubemodel.objects.workloads.Job;
import io.jarnetes.kubemodel.parts.ObjectReference;
import io.jarnetes.text.GoZones;
import java.time.Clock;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Makes Jobs when they are due, and deletes finished ones past the history limits. */
public final class CronJobController {

    private static final String ACCOUNT = "cronjob-controller";
    private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

    private final Clock clock;
    private final ApiClient client;
    private final EventRecorder events;
    private final Informer cronJobs;
    private final Informer jobs;
    private final LastWrite written;
    private final Keyed keyed;

    private CronJobController(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client(ACCOUNT);
        this.events = context.events(ACCOUNT, ACCOUNT);
        this.cronJobs = context.informer(Resource.CRON_JOBS);
        this.jobs = context.informer(Resource.JOBS);
        this.written = new LastWrite(cronJobs);
        this.keyed =
                new Keyed(context, "cronjob", Tunable.CRON_JOB_SYNCS, this::reconcile)
                        .watch(jobs, CronJobController::owner);
        cronJobs.handle(new CronJobHandler());
    }

    public static Controller start(ControllerContext context) {
        return new CronJobController(context).keyed.start();
    }

    private static List<String> owner(KubeObject job) {
        OwnerReference owner = job.controller();
        return owner != null && owner.kind().equals("CronJob")
                ? List.of(KubeObject.key(job.namespace(), owner.name()))
                : List.of();
    }

    private void reconcile(String key) {
        boolean current = written.seen(key);
        CronJob cronJob = cronJobs.get(key).map(CronJob::new).orElse(null);
        if (cronJob == null) {
            written.forget(key);
        }
        if (cronJob == null || !current) {
            return;
        }
        List<Job> mine =
                jobs.list(cronJob.namespace()).stream()
                        .map(Job::new)
                        .filter(job -> job.controlledBy(cronJob.uid()))
                        .toList();
        ObjectNode status = cronJob.copyOfStatus();
        follow(cronJob, mine, status);
        Attempts attempts = new Attempts();
        if (!cronJob.deleting() && !cronJob.suspended()) {
            attempts.run(() -> schedule(cronJob, status));
        }
        if (!Trees.same(status, cronJob.status())) {
            ObjectNode tree = cronJob.copy();
            tree.set("status", status);
            written.wrote(key, client.update(Resource.CRON_JOBS, tree, "status"));
        }
        // Only now, because the status can't learn of a Job's success once the Job is gone.
        List<Job> old =
                new ArrayList<>(beyond(cronJob.successfulJobsHistoryLimit(), mine, "Complete"));
        old.addAll(beyond(cronJob.failedJobsHistoryLimit(), mine, "Failed"));
        old.forEach(job -> attempts.run(() -> delete(cronJob, job.name(), job.uid())));
        attempts.finish();
    }

    /**
     * Updates {@code status.active}, which lists our Jobs that aren't finished, and the time of the
     * last success.
     */
    private void follow(CronJob cronJob, List<Job> mine, ObjectNode status) {
        Map<String, Job> byUid = new LinkedHashMap<>();
        mine.forEach(job -> byUid.put(job.uid(), job));
        ArrayNode active = Trees.array();
        Set<String> known = new HashSet<>();
        for (ObjectReference was : cronJob.active()) {
            String uid = was.uid();
            known.add(uid);
            Job job = byUid.get(uid);
            if (job == null && !there(cronJob, was)) {
                events.normal(cronJob, "MissingJob", "Active job went missing: " + was.name());
            } else if (job != null && job.finished()) {
                String how = job.conditionTrue("Complete") ? "Complete" : "Failed";
                events.normal(
                        cronJob,
                        "SawCompletedJob",
                        "Saw completed job: " + job.name() + ", condition: " + how);
            } else {
                active.add(was.tree());
            }
        }
        String last = cronJob.lastSuccessfulTime();
        for (Job job : mine) {
            if (!job.finished() && !known.contains(job.uid()) && !ours(cronJob, job)) {
                events.warning(
                        cronJob,
                        "UnexpectedJob",
                        "Saw a job that the controller did not create or forgot: " + job.name());
            }
            String completed = job.completionTime();
            if (job.conditionTrue("Complete") && completed.compareTo(last) > 0) {
                last = completed;
                status.put("lastSuccessfulTime", completed);
            }
        }
        set(status, active);
    }

    private static void set(ObjectNode status, ArrayNode active) {
        if (active.isEmpty()) {
            status.remove("active");
        } else {
            status.set("active", active);
        }
    }

    private boolean there(CronJob cronJob, ObjectReference reference) {
        return client.find(Resource.JOBS, cronJob.namespace(), reference.name())
                .filter(job -> job.uid().equals(reference.uid()))
                .isPresent();
    }

    /** Whether the server's status already lists the Job. */
    private boolean ours(CronJob cronJob, Job job) {
        return client.find(Resource.CRON_JOBS, cronJob.namespace(), cronJob.name()).stream()
                .flatMap(now -> new CronJob(now).active().stream())
                .anyMatch(active -> active.uid().equals(job.uid()));
    }

    private static ObjectNode reference(KubeObject job) {
        return Json.of(
                "apiVersion", "batch/v1",
                "kind", "Job",
                "name", job.name(),
                "namespace", job.namespace(),
                "resourceVersion", job.resourceVersion(),
                "uid", job.uid());
    }

    /** The oldest Jobs with this condition that exceed a history limit. */
    private static List<Job> beyond(@Nullable Long limit, List<Job> mine, String type) {
        if (limit == null) {
            return List.of();
        }
        List<Job> finished =
                mine.stream()
                        .filter(job -> job.conditionTrue(type) && !job.deleting())
                        .sorted(BY_START)
                        .toList();
        return finished.subList(0, Math.clamp(finished.size() - limit, 0, finished.size()));
    }

    /** By start time; Jobs that never started come last. */
    private static final Comparator<Job> BY_START =
            Comparator.comparing((Job job) -> job.startTime().orElse(Instant.MAX))
                    .thenComparing(Job::name);

    private void delete(CronJob cronJob, String name, String uid) {
        ObjectNode options = ApiClient.onlyUid(uid);
        options.put("propagationPolicy", "Background");
        try {
            client.delete(Resource.JOBS.path(cronJob.namespace(), name), options);
            events.normal(cronJob, "SuccessfulDelete", "Deleted job " + name);
        } catch (ApiException e) {
            if (!e.notFound()) {
                events.warning(cronJob, "FailedDelete", "Deleted job: " + e.getMessage());
                throw e;
            }
        }
    }

    private @Nullable CronSchedule parsed(CronJob cronJob) {
        String text = cronJob.schedule();
        String zone = cronJob.timeZone();
        ZoneId where;
        try {
            where = zone.isEmpty() ? ZoneOffset.UTC : GoZones.of(zone);
        } catch (DateTimeException e) {
            events.warning(
                    cronJob,
                    "UnknownTimeZone",
                    "invalid timeZone: \"%s\": unknown time zone %s".formatted(zone, zone));
            return null;
        }
        if (text.contains("TZ")) {
            events.warning(
                    cronJob,
                    "UnsupportedSchedule",
                    "CRON_TZ or TZ used in schedule \""
                            + text
                            + "\" is not officially supported, see https://kubernetes.io/docs/"
                            + "concepts/workloads/controllers/cron-jobs/ for more details");
        }
        try {
            return CronSchedule.parse(text, where);
        } catch (IllegalArgumentException | DateTimeException e) {
            events.warning(
                    cronJob,
                    "UnparseableSchedule",
                    "unparseable schedule: \"" + text + "\" : " + e.getMessage());
            return null;
        }
    }

    /** Sets the timer; false if there is no next run. */
    private boolean awaitNextRun(CronJob cronJob, CronSchedule schedule, Instant now) {
        Optional<Instant> next = MissedRuns.next(cronJob, schedule, now);
        next.ifPresent(
                at -> keyed.addAfter(cronJob.key(), Duration.between(now, at).plusMillis(100)));
        return next.isPresent();
    }

    private void schedule(CronJob cronJob, ObjectNode status) {
        CronSchedule schedule = parsed(cronJob);
        if (schedule == null) {
            return;
        }
        Instant now = clock.instant();
        boolean unused = awaitNextRun(cronJob, schedule, now);
        MissedRuns missed = MissedRuns.of(cronJob, schedule, now);
        if (missed.senseless()) {
            events.warning(
                    cronJob,
                    "InvalidSchedule",
                    "invalid schedule: "
                            + cronJob.schedule()
                            + " : time difference between two schedules is less than 1 second");
        }
        if (missed.many()) {
            events.warning(
                    cronJob,
                    "TooManyMissedTimes",
                    "too many missed start times. Set or decrease .spec.startingDeadlineSeconds or"
                            + " check clock skew");
        }
        Instant due = missed.due();
        if (due == null || processed(cronJob, due, status)) {
            return;
        }
        if (!status.path("active").isEmpty() && cronJob.concurrencyPolicy().equals("Forbid")) {
            events.normal(
                    cronJob,
                    "JobAlreadyActive",
                    "Not starting job because prior execution is running and concurrency policy is"
                            + " Forbid");
            return;
        }
        if (cronJob.concurrencyPolicy().equals("Replace")) {
            // A Job from "kubectl create job --from" has the same owner, but isn't listed, and
            // stays.
            for (JsonNode active : status.path("active")) {
                ObjectReference run = new ObjectReference(active);
                delete(cronJob, run.name(), run.uid());
            }
            status.remove("active");
        }
        create(cronJob, due, status);
    }

    /**
     * Whether a run was already handled, according to the active Jobs and the last schedule time.
     */
    private static boolean processed(CronJob cronJob, Instant due, ObjectNode status) {
        CronJob edited = new CronJob(KubeObject.of(Json.of("status", status)));
        return edited.active().stream().anyMatch(job -> job.name().equals(name(cronJob, due)))
                || edited.lastScheduleTime()
                        .map(KubeObject::time)
                        .equals(Optional.of(KubeObject.time(due)));
    }

    /** Deterministic, so that a retry after a crash doesn't create a second Job. */
    private static String name(CronJob cronJob, Instant due) {
        return cronJob.name() + "-" + due.getEpochSecond() / 60;
    }

    /** Upstream writes the time of the run in the CronJob's zone. */
    private static String inZone(CronJob cronJob, Instant due) {
        String zone = cronJob.timeZone();
        return zone.isEmpty()
                ? KubeObject.time(due)
                : java.time.format.DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
                        due.atZone(GoZones.of(zone)).toOffsetDateTime());
    }

    private void create(CronJob cronJob, Instant due, ObjectNode status) {
        String name = name(cronJob, due);
        ObjectNode template =
                cronJob.jobTemplate() instanceof ObjectNode there
                        ? there.deepCopy()
                        : Trees.object();
        ObjectNode metadata =
                template.withObjectProperty("metadata").retain("labels", "annotations");
        metadata.put("name", name).put("namespace", cronJob.namespace());
        metadata.withObjectProperty("annotations").put(SCHEDULED, inZone(cronJob, due));
        metadata.withArrayProperty("ownerReferences")
                .add(Resource.CRON_JOBS.controllerReference(cronJob).tree());
        KubeObject job;
        try {
            job = client.create(Resource.JOBS, cronJob.namespace(), template);
            events.normal(cronJob, "SuccessfulCreate", "Created job " + job.name());
        } catch (ApiException e) {
            if (e.namespaceTerminating()) {
                return;
            }
            if (!e.alreadyExists()) {
                events.warning(cronJob, "FailedCreate", "Error creating job: " + e.getMessage());
                throw e;
            }
            // We may have created it before a crash. A Job that somebody else created doesn't count
            // as our run.
            job = client.find(Resource.JOBS, cronJob.namespace(), name).orElse(null);
            if (job == null || !job.controlledBy(cronJob.uid())) {
                return;
            }
        }
        status.withArrayProperty("active").add(reference(job));
        status.put("lastScheduleTime", KubeObject.time(due));
    }

    /**
     * A new schedule begins with its next run, and doesn't catch up on those that it would have
     * had.
     */
    private final class CronJobHandler implements Informer.Handler {
        @Override
        public void added(KubeObject cronJob) {
            keyed.add(cronJob.key());
        }

        @Override
        public void updated(KubeObject before, KubeObject after) {
            CronJob was = new CronJob(before);
            CronJob now = new CronJob(after);
            boolean same =
                    was.schedule().equals(now.schedule()) && was.timeZone().equals(now.timeZone());
            CronSchedule changed = same ? null : parsed(now);
            if (changed == null || !awaitNextRun(now, changed, clock.instant())) {
                keyed.add(now.key());
            }
        }

        @Override
        public void deleted(KubeObject cronJob) {
            keyed.add(cronJob.key());
        }
    }
}
