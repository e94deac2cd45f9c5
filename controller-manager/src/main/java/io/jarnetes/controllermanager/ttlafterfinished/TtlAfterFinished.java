package io.jarnetes.controllermanager.ttlafterfinished;

import io.jarnetes.controllermanager.framework.Controller;
import io.jarnetes.controllermanager.framework.ControllerContext;
import io.jarnetes.controllermanager.framework.Keyed;
import io.jarnetes.controllermanager.framework.Tunable;
import io.jarnetes.kubeclient.ApiClient;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubeclient.informers.Informer;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.objects.workloads.Job;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/**
 * Deletes finished Jobs whose TTL is over. Reads each from the server first, since the informer may
 * lag behind a changed TTL.
 */
public final class TtlAfterFinished {

    private final Clock clock;
    private final ApiClient client;
    private final Informer jobs;
    private final Keyed keyed;

    private TtlAfterFinished(ControllerContext context) {
        this.clock = context.clock();
        this.client = context.client("ttl-after-finished-controller");
        this.jobs = context.informer(Resource.JOBS);
        this.keyed =
                new Keyed(context, "ttl_jobs_to_delete", Tunable.TTL_SYNCS, this::reconcile)
                        .watch(jobs);
    }

    public static Controller start(ControllerContext context) {
        return new TtlAfterFinished(context).keyed.start();
    }

    private void reconcile(String key) {
        Job job = jobs.get(key).map(Job::new).orElse(null);
        Instant expires = job == null ? null : expires(job).orElse(null);
        if (job == null || expires == null || job.deleting()) {
            return;
        }
        Duration left = Duration.between(clock.instant(), expires);
        if (left.isPositive()) {
            keyed.addAfter(key, left);
            return;
        }
        Job live =
                client.find(Resource.JOBS, job.namespace(), job.name()).map(Job::new).orElse(null);
        if (live == null
                || !live.uid().equals(job.uid())
                || expires(live).filter(at -> !at.isAfter(clock.instant())).isEmpty()) {
            return;
        }
        ObjectNode options = ApiClient.onlyUid(live.uid());
        options.put("propagationPolicy", "Foreground");
        client.deleteIfThere(Resource.JOBS.path(live), options);
    }

    /** When the Job expires; empty if it isn't finished or has no TTL. */
    static Optional<Instant> expires(Job job) {
        Long ttl = job.ttlSecondsAfterFinished();
        if (ttl == null) {
            return Optional.empty();
        }
        for (String type : new String[] {"Complete", "Failed"}) {
            if (job.conditionTrue(type)) {
                return KubeObject.time(job.condition(type).lastTransitionTime())
                        .map(at -> at.plusSeconds(ttl));
            }
        }
        return Optional.empty();
    }
}
