package io.jarnetes.node;

import io.jarnetes.kubemodel.simulated.PodContainer;
import io.jarnetes.kubemodel.simulated.Script;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node remembers of a pod besides its status: when it first saw something, by the monotonic
 * clock, and how long containers back off. Each step works on a successor, which counts only if the
 * step's status was written. A time that a step doesn't ask for is forgotten. Like a kubelet's, all
 * of this is lost in a restart.
 */
final class PodMemory {

    private final Map<String, Instant> before;
    private final Map<String, Instant> times = new HashMap<>();
    private final Map<String, Pause> pauses;
    private final Instant tick;
    private @Nullable Duration again;

    record Pause(String image, Duration length) {}

    /** The little that has to last from one step to the next. */
    record Saved(Map<String, Instant> times, Map<String, Pause> pauses) {
        static final Saved NOTHING = new Saved(Map.of(), Map.of());

        /** The memory for a step at this time of the monotonic clock. */
        PodMemory next(Instant later) {
            return new PodMemory(times, pauses, later);
        }
    }

    private PodMemory(Map<String, Instant> before, Map<String, Pause> pauses, Instant tick) {
        this.before = before;
        this.pauses = new HashMap<>(pauses);
        this.tick = tick;
    }

    Saved save() {
        return new Saved(Map.copyOf(times), Map.copyOf(pauses));
    }

    /**
     * The time since a step first asked for this.
     *
     * @param otherwise the answer if this step is the first
     */
    Duration since(String what, Duration otherwise) {
        Instant then =
                times.computeIfAbsent(what, key -> before.getOrDefault(key, tick.minus(otherwise)));
        return Duration.between(then, tick);
    }

    /** Whether this is the first time that a step asks for this, or the first after a while. */
    boolean isNew(String what, Duration repeat) {
        boolean known = times.containsKey(what) || before.containsKey(what);
        if (known && since(what, Duration.ZERO).compareTo(repeat) < 0) {
            waits(since(what, Duration.ZERO), repeat);
            return false;
        }
        times.put(what, tick);
        waits(Duration.ZERO, repeat);
        return true;
    }

    /** Whether a time has yet to pass. If so, there will be a step when it has. */
    boolean waits(Duration elapsed, Duration length) {
        Duration left = length.minus(elapsed);
        if (!left.isPositive()) {
            return false;
        }
        if (length.compareTo(Script.FOREVER) < 0 && (again == null || left.compareTo(again) < 0)) {
            again = left;
        }
        return true;
    }

    /** Asks for another step, because the cause of a failure may go away unnoticed. */
    void retry(String failure) {
        long millis = since("retry " + failure, Duration.ZERO).dividedBy(4).toMillis();
        waits(Duration.ZERO, Duration.ofMillis(Math.clamp(millis, 250, 10_000)));
    }

    /** When the next step is due; null to wait for the next change. */
    @Nullable Duration again() {
        return again;
    }

    /** How long a container pauses before its next start. A new image starts at once. */
    Duration pause(PodContainer container) {
        Pause pause = pauses.get(container.name());
        return pause == null || !pause.image.equals(container.spec().image())
                ? Duration.ZERO
                : pause.length;
    }

    void pause(PodContainer container, Duration length) {
        pauses.put(container.name(), new Pause(container.spec().image(), length));
    }
}
