package io.jarnetes.cluster.components;

import java.time.Duration;

/**
 * The pauses before the restarts of one component. As with a kubelet, they double up to a limit,
 * and begin anew after a run that has lasted. Ours are shorter, because a person is waiting.
 */
final class BackOff {

    static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration LONGEST = Duration.ofSeconds(30);
    private static final Duration GOOD_RUN = Duration.ofMinutes(2);

    private final Duration first;
    private Duration next;

    BackOff(Duration first) {
        this.first = first;
        this.next = first;
    }

    /** The pause after a run of this length. */
    Duration after(Duration run) {
        Duration pause = run.compareTo(GOOD_RUN) >= 0 ? first : next;
        Duration doubled = pause.multipliedBy(2);
        next = doubled.compareTo(LONGEST) < 0 ? doubled : LONGEST;
        return pause;
    }
}
