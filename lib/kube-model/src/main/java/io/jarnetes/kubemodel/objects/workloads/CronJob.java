package io.jarnetes.kubemodel.objects.workloads;

import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import io.jarnetes.kubemodel.parts.ObjectReference;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A CronJob. */
public final class CronJob extends KubeObject {

    public CronJob(KubeObject object) {
        super(object);
    }

    public String schedule() {
        return text("spec", "schedule");
    }

    /** The time zone of the schedule; empty for UTC. */
    public String timeZone() {
        return text("spec", "timeZone");
    }

    public boolean suspended() {
        return flag("spec", "suspend");
    }

    /**
     * What to do when a run is due while the last one is still running: Allow, Forbid or Replace.
     */
    public String concurrencyPolicy() {
        return text("spec", "concurrencyPolicy");
    }

    /** How many seconds late a run may start; null for no limit. */
    public @Nullable Long startingDeadlineSeconds() {
        return Trees.optional(tree(), "spec", "startingDeadlineSeconds");
    }

    public @Nullable Long successfulJobsHistoryLimit() {
        return Trees.optional(tree(), "spec", "successfulJobsHistoryLimit");
    }

    public @Nullable Long failedJobsHistoryLimit() {
        return Trees.optional(tree(), "spec", "failedJobsHistoryLimit");
    }

    public JsonNode jobTemplate() {
        return at("spec", "jobTemplate");
    }

    public Optional<Instant> lastScheduleTime() {
        return time(at("status", "lastScheduleTime"));
    }

    /** The Jobs that still run. */
    public List<ObjectReference> active() {
        return Trees.all(at("status", "active"), ObjectReference::new);
    }

    /** When a run last succeeded, as the API writes it; empty before the first success. */
    public String lastSuccessfulTime() {
        return text("status", "lastSuccessfulTime");
    }
}
