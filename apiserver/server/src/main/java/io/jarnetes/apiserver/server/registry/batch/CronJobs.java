package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.server.errors.FieldErrors;
import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.apps.WorkloadStrategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.apiserver.server.tree.Meta;
import io.jarnetes.kubemodel.CronSchedule;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** CronJobs: schedules, time zones, names that leave room for a Job's suffix. */
public final class CronJobs implements Strategy {

    public static final Declaration KIND =
            Declaration.of("batch", "cronjobs")
                    // Finalizers are checked below, so that a write to the status is exempt.
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .podSpec("spec.jobTemplate.spec.template.spec")
                    .strategy(with -> new CronJobs(new PodRules(with.allowPrivileged())));

    private static final int MAX_NAME = 52;
    private static final List<String> POLICIES = List.of("Allow", "Forbid", "Replace");

    private final JobRules jobs;

    private CronJobs(PodRules pods) {
        this.jobs = new JobRules(pods);
    }

    @Override
    public void validate(Field whole) {
        ObjectNode cronJob = (ObjectNode) whole.value();
        FieldErrors errors = whole.errors();
        MetaValidation.validateFinalizers(cronJob, errors);
        JsonNode spec = cronJob.path("spec");
        schedule(spec, errors);
        WorkloadStrategy.nonNegative(spec, "startingDeadlineSeconds", errors);
        timeZone(spec, errors);
        String policy = spec.path("concurrencyPolicy").asString("");
        if (policy.isEmpty()) {
            errors.required("spec.concurrencyPolicy", "");
        } else if (!POLICIES.contains(policy)) {
            errors.notSupported("spec.concurrencyPolicy", policy, POLICIES);
        }
        jobs.validateTemplate(
                spec.path("jobTemplate").path("spec"), "spec.jobTemplate.spec", errors);
        WorkloadStrategy.nonNegative(spec, "successfulJobsHistoryLimit", errors);
        WorkloadStrategy.nonNegative(spec, "failedJobsHistoryLimit", errors);
        String name = Meta.name(cronJob);
        if (name.length() > MAX_NAME) {
            errors.invalid(
                    "metadata.name", name, "must be no more than " + MAX_NAME + " characters");
        }
    }

    @Override
    public List<String> warnings(ObjectNode cronJob, @Nullable ObjectNode old) {
        return WorkloadWarnings.cronJob(cronJob, old);
    }

    private static void schedule(JsonNode spec, FieldErrors errors) {
        String schedule = spec.path("schedule").asString("");
        if (schedule.isEmpty()) {
            errors.required("spec.schedule", "");
            return;
        }
        try {
            CronSchedule.parse(schedule, ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            errors.invalid("spec.schedule", schedule, String.valueOf(e.getMessage()));
        }
        if (schedule.contains("TZ")) {
            errors.invalid(
                    "spec.schedule",
                    schedule,
                    "cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
    }

    private static void timeZone(JsonNode spec, FieldErrors errors) {
        if (!spec.hasNonNull("timeZone")) {
            return;
        }
        String zone = spec.path("timeZone").asString("");
        if (zone.isEmpty()) {
            errors.invalid("spec.timeZone", zone, "timeZone must be nil or non-empty string");
            return;
        }
        boolean local = zone.equalsIgnoreCase("Local");
        if (local) {
            errors.invalid(
                    "spec.timeZone",
                    zone,
                    "timeZone must be an explicit time zone as defined in"
                            + " https://www.iana.org/time-zones");
        }
        // Go accepts this one spelling for the machine's own time zone.
        if (!zone.equals("Local") && !ZoneId.getAvailableZoneIds().contains(zone)) {
            errors.invalid("spec.timeZone", zone, "unknown time zone " + zone);
        }
    }
}
