package io.jarnetes.cluster.up;

import java.util.ArrayDeque;
import java.util.Deque;

/** Starts steps in order, and stops those that have begun in reverse. Not thread-safe. */
final class Steps {

    /**
     * @param stop also runs if {@code start} has failed
     */
    record Step(Runnable start, Runnable stop) {

        static Step of(Runnable start) {
            return new Step(start, () -> {});
        }

        static Step atEnd(Runnable stop) {
            return new Step(() -> {}, stop);
        }
    }

    private final Deque<Step> begun = new ArrayDeque<>();

    void start(Step... steps) {
        for (Step step : steps) {
            begun.push(step);
            step.start().run();
        }
    }

    /** A step that fails to stop doesn't keep the earlier ones running. */
    void stop() {
        Step last = begun.poll();
        if (last != null) {
            try {
                last.stop().run();
            } finally {
                stop();
            }
        }
    }
}
