package io.jarnetes.controllermanager.daemonset;

import io.jarnetes.kubemodel.objects.workloads.DaemonSet;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * How long a failed pod stays on a node before it is deleted and replaced: 1 s after the last
 * deletion, doubled each time up to 15 minutes; after half an hour without a failure, the delay
 * starts again at 1 s. So does it after a change of the set, which may have cured the failure.
 */
final class FailedBackoff {

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LAST = Duration.ofMinutes(15);

    private record Entry(Duration delay, Instant at) {}

    private final Clock clock;
    private final Map<String, Entry> entries = new ConcurrentHashMap<>();

    FailedBackoff(Clock clock) {
        this.clock = clock;
    }

    /** The remaining delay; zero when it is over. */
    Duration left(DaemonSet set, String node) {
        Entry entry = entries.get(key(set, node));
        if (entry == null) {
            return Duration.ZERO;
        }
        Duration left = Duration.between(clock.instant(), entry.at().plus(entry.delay()));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Records that a failed pod is being deleted now. */
    void failed(DaemonSet set, String node) {
        Instant now = clock.instant();
        entries.values().removeIf(entry -> old(entry, now));
        entries.compute(
                key(set, node),
                (_, entry) -> {
                    if (entry == null) {
                        return new Entry(FIRST, now);
                    }
                    Duration twice = entry.delay().multipliedBy(2);
                    return new Entry(twice.compareTo(LAST) > 0 ? LAST : twice, now);
                });
    }

    private static boolean old(Entry entry, Instant now) {
        return entry.at().plus(LAST.multipliedBy(2)).isBefore(now);
    }

    private static String key(DaemonSet set, String node) {
        return set.uid() + "/" + set.generation() + "/" + node;
    }
}
