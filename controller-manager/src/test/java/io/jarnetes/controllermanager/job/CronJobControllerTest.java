package io.jarnetes.controllermanager.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.jarnetes.controllermanager.framework.World;
import io.jarnetes.kubeclient.Resource;
import io.jarnetes.kubemodel.KubeObject;
import io.jarnetes.kubemodel.Trees;
import java.time.Duration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronJobControllerTest {

    @AutoClose private final World world = new World();

    private void cronJob(String spec) {
        world.put(
                Resource.CRON_JOBS,
                ("{metadata: {namespace: ns, name: c, creationTimestamp: '2026-01-01T00:00:00Z'},"
                                + " spec: {schedule: '* * * * *', jobTemplate: {spec: {template: {spec: {}}}},"
                                + " %s}}")
                        .formatted(spec));
        world.start(CronJobController::start);
        // The controller wakes a little after each full minute.
        world.advance(Duration.ofSeconds(1));
    }

    private void minute() {
        world.advance(Duration.ofMinutes(1));
    }

    private int jobs() {
        return world.store().list(Resource.JOBS, "ns").size();
    }

    private int active() {
        return world.get(Resource.CRON_JOBS, "c").at("status", "active").size();
    }

    private void end(KubeObject job, String condition, String more) {
        world.status(
                Resource.JOBS,
                job.name(),
                "{status: {conditions: [{type: %s, status: 'True'}]%s}}"
                        .formatted(condition, more));
    }

    private KubeObject first() {
        return world.store().list(Resource.JOBS, "ns").getFirst();
    }

    @Test
    void createsAJobEachMinute() {
        cronJob("concurrencyPolicy: Allow");
        minute();
        world.until("a job", () -> active() == 1);
        KubeObject job = first();
        assertThat(job.name()).isEqualTo("c-29453761");
        assertThat(job.annotation("batch.kubernetes.io/cronjob-scheduled-timestamp"))
                .isEqualTo("2026-01-01T00:01:00Z");
        assertThat(job.controlledBy(world.get(Resource.CRON_JOBS, "c").uid())).isTrue();
        minute();
        world.until("a second Job", () -> active() == 2);
        assertThat(world.get(Resource.CRON_JOBS, "c").text("status", "lastScheduleTime"))
                .isEqualTo("2026-01-01T00:02:00Z");
        end(job, "Complete", ", completionTime: '2026-01-01T00:01:30Z'");
        world.until("one active Job", () -> active() == 1);
        assertThat(world.get(Resource.CRON_JOBS, "c").text("status", "lastSuccessfulTime"))
                .isEqualTo("2026-01-01T00:01:30Z");
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "SawCompletedJob: Saw completed job: c-29453761,"
                                                + " condition: Complete"));
        assertThat(world.events()).contains("SuccessfulCreate: Created job c-29453761");
    }

    @Test
    void policyForbidSkipsARunWhileAJobIsActive() {
        cronJob("concurrencyPolicy: Forbid");
        minute();
        world.until("a job", () -> active() == 1);
        minute();
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "JobAlreadyActive: Not starting job because prior execution"
                                                + " is running and concurrency policy is Forbid"));
        assertThat(jobs()).isEqualTo(1);
        end(first(), "Failed", "");
        world.until("the next Job", () -> jobs() == 2);
    }

    @Test
    void policyReplaceDeletesTheActiveJob() {
        cronJob("concurrencyPolicy: Replace");
        minute();
        world.until("a job", () -> active() == 1);
        minute();
        world.until("the next Job", () -> jobs() == 1 && first().name().equals("c-29453762"));
        world.until(
                "the event",
                () -> world.events().contains("SuccessfulDelete: Deleted job c-29453761"));
    }

    @Test
    void historyLimitsAreRespected() {
        cronJob(
                "concurrencyPolicy: Allow, successfulJobsHistoryLimit: 1, failedJobsHistoryLimit:"
                        + " 0");
        for (int i = 1; i <= 3; i++) {
            minute();
            int wanted = i;
            world.until("job " + i, () -> jobs() == wanted && active() == wanted);
        }
        for (KubeObject job : world.store().list(Resource.JOBS, "ns")) {
            boolean last = job.name().endsWith("3");
            end(
                    job,
                    last ? "Failed" : "Complete",
                    ", startTime: '%s'".formatted(KubeObject.time(job.creationTimestamp())));
        }
        world.until("one remaining Job", () -> jobs() == 1 && first().name().endsWith("2"));
    }

    @Test
    void reportsAMissingJob() {
        cronJob("concurrencyPolicy: Allow");
        minute();
        world.until("a job", () -> active() == 1);
        world.delete(Resource.JOBS, first().name());
        world.until("no active Job", () -> active() == 0);
        world.until(
                "the event",
                () -> world.events().contains("MissingJob: Active job went missing: c-29453761"));
        assertThat(jobs()).isZero();
    }

    @Test
    void aJobCreatedBeforeACrashIsFound() {
        cronJob("suspend: true");
        String uid = world.get(Resource.CRON_JOBS, "c").uid();
        world.put(
                Resource.JOBS,
                ("{metadata: {namespace: ns, name: c-29453761, ownerReferences: [{apiVersion:"
                                + " batch/v1, kind: CronJob, name: c, uid: %s, controller: true}]}}")
                        .formatted(uid));
        world.until(
                "the event",
                () ->
                        world.events()
                                .contains(
                                        "UnexpectedJob: Saw a job that the controller did not"
                                                + " create or forgot: c-29453761"));
        world.advance(Duration.ofMinutes(1));
        world.edit(Resource.CRON_JOBS, "c", "{spec: {suspend: false}}");
        world.until("the Job in the status", () -> active() == 1);
        assertThat(jobs()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "schedule: '61 * * * *' | UnparseableSchedule: unparseable schedule: \"61 * * * *\""
                        + " : end of range (61) above maximum (59): 61",
                "schedule: '0 0 31 2 *' | InvalidSchedule: invalid schedule: 0 0 31 2 * : time"
                        + " difference between two schedules is less than 1 second",
                "timeZone: Nowhere/None | UnknownTimeZone: invalid timeZone: \"Nowhere/None\":"
                        + " unknown time zone Nowhere/None",
                "schedule: 'TZ=UTC * * * * *' | UnsupportedSchedule: CRON_TZ or TZ used in schedule"
                        + " \"TZ=UTC * * * * *\" is not officially supported, see"
                        + " https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/ for"
                        + " more details"
            })
    void invalidSchedulesAreReported(String spec, String event) {
        cronJob("suspend: true");
        world.edit(Resource.CRON_JOBS, "c", "{spec: {suspend: false, %s}}".formatted(spec));
        world.until("the event " + event, () -> world.events().contains(event));
        assertThat(Trees.text(world.get(Resource.CRON_JOBS, "c").tree(), "status", "active"))
                .isEmpty();
    }

    @Test
    void policyReplaceSparesAJobThatAUserMade() {
        cronJob("concurrencyPolicy: Replace");
        world.put(
                Resource.JOBS,
                "{metadata: {namespace: ns, name: mine, ownerReferences: [%s]}}"
                        .formatted(
                                Resource.CRON_JOBS
                                        .controllerReference(world.get(Resource.CRON_JOBS, "c"))
                                        .tree()));
        minute();
        world.until("a run", () -> active() == 1);
        assertThat(world.gone(Resource.JOBS, "mine")).isFalse();
    }

    private void edit(String spec) {
        world.edit(Resource.CRON_JOBS, "c", "{spec: {%s}}".formatted(spec));
        world.settle();
    }

    @Test
    void aJobThatCannotBeDeletedDoesNotStopTheNextRun() {
        cronJob("failedJobsHistoryLimit: 0");
        minute();
        world.server().forbid("DELETE jobs");
        end(first(), "Failed", "");
        minute();
        assertThat(jobs()).isEqualTo(2);
        assertThat(active()).isEqualTo(1);
    }

    @Test
    void theStatusIsWrittenEvenIfTheNextJobIsRefused() {
        cronJob("concurrencyPolicy: Allow");
        minute();
        world.server().forbid("POST jobs");
        minute();
        end(first(), "Complete", "");
        world.until("no active Job", () -> active() == 0);
    }

    @Test
    void aNewScheduleBeginsWithItsNextRun() {
        cronJob("concurrencyPolicy: Allow");
        edit("schedule: '@yearly'");
        world.advance(Duration.ofMinutes(7));
        edit("schedule: '*/2 * * * *'");
        assertThat(jobs()).isZero();
        minute();
        assertThat(jobs()).isEqualTo(1);
    }

    @Test
    void anIntervalCountsFromTheLastRun() {
        cronJob("concurrencyPolicy: Allow");
        edit("schedule: '@every 10m'");
        minute();
        world.advance(Duration.ofMinutes(9));
        assertThat(jobs()).isEqualTo(1);
    }

    @Test
    void aJobGetsOnlyLabelsAndAnnotationsFromItsTemplate() {
        cronJob("startingDeadlineSeconds: " + Long.MAX_VALUE);
        edit("jobTemplate: {metadata: {labels: {a: b}, finalizers: [x/y]}}");
        minute();
        assertThat(first().labels()).containsOnlyKeys("a");
        assertThat(first().finalizers()).isEmpty();
    }
}
