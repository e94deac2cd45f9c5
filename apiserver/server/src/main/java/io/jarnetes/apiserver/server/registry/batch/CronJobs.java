package io.jarnetes.apiserver.server.registry.batch;

import io.jarnetes.apiserver.server.registry.Strategy;
import io.jarnetes.apiserver.server.registry.core.pods.PodRules;
import io.jarnetes.apiserver.server.registry.core.pods.WorkloadWarnings;
import io.jarnetes.apiserver.server.registry.declaration.Declaration;
import io.jarnetes.apiserver.server.registry.generic.KindTraits.Generation;
import io.jarnetes.apiserver.server.registry.validation.Field;
import io.jarnetes.apiserver.server.registry.validation.MetaValidation;
import io.jarnetes.kubemodel.CronSchedule;
import io.jarnetes.text.GoZones;
import java.time.ZoneOffset;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/** CronJobs: schedules, time zones, names that leave room for a Job's suffix. */
public final class CronJobs implements Strategy {

    public static final Declaration KIND =
            Declaration.of("batch", "cronjobs")
                    // Finalizers are checked below, so that a write to the status is exempt.
                    .anyFinalizer()
                    .generation(Generation.SPEC)
                    .podSpec("spec.jobTemplate.spec.template.spec")
                    .disabled("spec.jobTemplate.spec.scheduling")
                    .strategy(with -> new CronJobs(new PodRules(with.allowPrivileged())));

    private static final int MAX_NAME = 52;
    private static final List<String> POLICIES = List.of("Allow", "Forbid", "Replace");

    private final JobRules jobs;

    private CronJobs(PodRules pods) {
        this.jobs = new JobRules(pods);
    }

    @Override
    public void validate(Field cronJob) {
        MetaValidation.validateFinalizers(cronJob);
        Field spec = cronJob.at("spec");
        schedule(spec.at("schedule"));
        spec.at("startingDeadlineSeconds").nonNegative();
        spec.at("timeZone").whenSet(CronJobs::timeZone);
        spec.at("concurrencyPolicy").nonEmptyOneOf(POLICIES);
        jobs.validateTemplate(spec.at("jobTemplate").at("spec"));
        spec.at("successfulJobsHistoryLimit").nonNegative();
        spec.at("failedJobsHistoryLimit").nonNegative();
        Field name = cronJob.at("metadata").at("name");
        if (name.text().length() > MAX_NAME) {
            name.invalid("must be no more than " + MAX_NAME + " characters");
        }
    }

    private static void schedule(Field schedule) {
        if (schedule.empty()) {
            schedule.required("");
            return;
        }
        try {
            CronSchedule.parse(schedule.text(), ZoneOffset.UTC);
        } catch (IllegalArgumentException e) {
            schedule.invalid(String.valueOf(e.getMessage()));
        }
        if (schedule.text().contains("TZ")) {
            schedule.invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        }
    }

    private static void timeZone(Field zone) {
        String name = zone.text();
        if (name.isEmpty()) {
            zone.invalid("timeZone must be nil or non-empty string");
            return;
        }
        if (name.equalsIgnoreCase("Local")) {
            zone.invalid(
                    "timeZone must be an explicit time zone as defined in"
                            + " https://www.iana.org/time-zones");
        }
        // Go accepts this one spelling for the machine's own time zone.
        if (!name.equals("Local") && !GoZones.isName(name)) {
            zone.invalid("unknown time zone " + name);
        }
    }

    @Override
    public List<String> warnings(ObjectNode cronJob, @Nullable ObjectNode old) {
        return WorkloadWarnings.cronJob(cronJob, old);
    }
}
