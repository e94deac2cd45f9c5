package io.jarnetes.challenges.setup;

import io.jarnetes.cluster.text.UserException;
import io.jarnetes.cluster.timeout.ProgressTimeout;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Polls for the effects of steps. The limits grow while the machine is overloaded. */
record Waits(CompletableFuture<Void> stop) {
    static final Duration LIMIT = Duration.ofSeconds(30);
    static final Duration SHORT_LIMIT = Duration.ofSeconds(10);

    private static final Duration POLL = Duration.ofMillis(25);

    /** Waits until there is no obstacle, and fails with the last one if time runs out. */
    void until(Duration limit, Supplier<Optional<String>> obstacle) {
        ProgressTimeout timeout = new ProgressTimeout(limit);
        for (Optional<String> why = obstacle.get(); why.isPresent(); why = obstacle.get()) {
            if (!pause(timeout)) {
                throw new UserException(
                        "time ran out after %d s: %s"
                                .formatted(timeout.waited().toSeconds(), why.get()));
            }
        }
    }

    /** Waits for an effect that earlier damage may prevent, so a time-out isn't an error. */
    void ifPossible(BooleanSupplier done) {
        new ProgressTimeout(SHORT_LIMIT).await(POLL, () -> done.getAsBoolean() || stop.isDone());
        requireNotStopped();
    }

    /** Pauses between two tries; returns false if time has run out. */
    boolean pause(ProgressTimeout timeout) {
        requireNotStopped();
        return timeout.pause(POLL);
    }

    void requireNotStopped() {
        if (stop.isDone()) {
            throw new UserException("the cluster was stopped");
        }
    }
}
