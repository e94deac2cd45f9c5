package io.jarnetes.controllermanager.job;

import io.jarnetes.kubemodel.CronSchedule;
import io.jarnetes.kubemodel.objects.workloads.CronJob;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The runs that a CronJob has missed since its last one, or since it was created.
 *
 * @param due the last of them; null if there was none
 * @param many whether there are so many that a clock must be wrong
 * @param senseless whether the schedule never comes due, such as the 31st of February
 */
record MissedRuns(@Nullable Instant due, boolean many, boolean senseless) {

    private static final int MANY = 100;
    private static final MissedRuns NONE = new MissedRuns(null, false, false);

    /** Looks back no further than startingDeadlineSeconds. */
    static MissedRuns of(CronJob cronJob, CronSchedule schedule, Instant now) {
        Instant since = lastRun(cronJob);
        Long deadline = cronJob.startingDeadlineSeconds();
        if (deadline != null && deadline <= Duration.between(since, now).toSeconds()) {
            since = now.minusSeconds(deadline);
        }
        return after(since, schedule, now);
    }

    /**
     * When the next run is due. With {@code @every}, that depends on the last run and not on the
     * time of asking.
     */
    static Optional<Instant> next(CronJob cronJob, CronSchedule schedule, Instant now) {
        Instant last = lastRun(cronJob);
        Instant due = after(last, schedule, now).due();
        return schedule.next(due == null ? last : due)
                .filter(now::isBefore)
                .or(() -> schedule.next(now));
    }

    private static Instant lastRun(CronJob cronJob) {
        return cronJob.lastScheduleTime().orElse(cronJob.creationTimestamp());
    }

    private static MissedRuns after(Instant since, CronSchedule schedule, Instant now) {
        Instant first = schedule.next(since).orElse(null);
        if (first == null) {
            return new MissedRuns(null, false, true);
        }
        if (now.isBefore(first)) {
            return NONE;
        }
        Instant second = schedule.next(first).orElse(null);
        if (second == null || now.isBefore(second)) {
            return new MissedRuns(first, false, false);
        }
        return many(schedule, first, second, now);
    }

    /**
     * Estimates the number from the interval between the first two runs, so that it takes no longer
     * if there are many.
     */
    private static MissedRuns many(
            CronSchedule schedule, Instant first, Instant second, Instant now) {
        long between = Duration.between(first, second).toSeconds();
        long count = Duration.between(first, now).toSeconds() / between + 1;
        Instant due = null;
        Instant next = schedule.next(first.plusSeconds((count - 2) * between)).orElse(null);
        while (next != null && !next.isAfter(now)) {
            due = next;
            next = schedule.next(next).orElse(null);
        }
        return new MissedRuns(due, due != null && count > MANY, false);
    }
}
