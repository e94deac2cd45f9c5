package io.jarnetes.base;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.concurrent.locks.LockSupport;

/**
 * The one thread that watches the whole process, as sysmon does in Go. It notices when virtual
 * threads get no turn ({@link Carriers}), and when the process has stood still ({@link
 * AwakeClock}). Both concern the JVM and not a program, so all programs of a JVM share the thread,
 * and it never ends.
 */
public final class Watchdog {

    /** A multiple of etcd's heartbeat interval, so that the two share wake-ups. */
    private static final Duration PERIOD = Duration.ofMillis(200);

    /** If the thread doesn't run for longer than this, the process stands still. */
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** The JVM initializes a class once, on first use. */
    private static final class Started {
        static final Clock CLOCK = begin();
    }

    private Watchdog() {}

    /** Starts the thread, unless it runs already. */
    public static void start() {
        var _ = clock();
    }

    /** The time for which this process has been running; see {@link AwakeClock}. */
    public static Clock clock() {
        return Started.CLOCK;
    }

    private static Clock begin() {
        Clock clock = new AwakeClock(new MonotonicClock(), PAUSE).withZone(ZoneOffset.UTC);
        Thread.ofPlatform().name("watchdog").daemon().start(() -> watch(clock));
        return clock;
    }

    private static void watch(Clock clock) {
        Carriers carriers = Carriers.ofThisJvm();
        while (true) {
            // At least half a period, so that the last probe has had time to run.
            Duration rest = Rhythm.untilNext(PERIOD);
            boolean soon = rest.compareTo(PERIOD.dividedBy(2)) < 0;
            LockSupport.parkNanos((soon ? rest.plus(PERIOD) : rest).toNanos());
            var _ = clock.instant(); // only pauses may be longer than a step
            carriers.adjust();
        }
    }
}
