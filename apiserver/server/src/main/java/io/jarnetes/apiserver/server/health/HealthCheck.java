package io.jarnetes.apiserver.server.health;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * One check.
 *
 * @param name as verbose output shows it
 * @param group a second name by which {@code ?exclude} leaves it out
 * @param failure the current problem, or empty; it is only logged, never sent to clients
 */
public record HealthCheck(String name, String group, Supplier<Optional<String>> failure) {

    public HealthCheck(String name, Supplier<Optional<String>> failure) {
        this(name, name, failure);
    }

    /** A check that always passes. */
    public static HealthCheck passing(String name) {
        return new HealthCheck(name, Optional::empty);
    }

    /** A check that passes once the flag is set. */
    public static HealthCheck flag(String name, AtomicBoolean done) {
        return new HealthCheck(
                name, () -> done.get() ? Optional.empty() : Optional.of("not finished"));
    }

    /**
     * The same check, but it always passes before a point in time.
     *
     * @param nanos by {@link System#nanoTime}
     */
    public HealthCheck from(long nanos) {
        return new HealthCheck(
                name, () -> System.nanoTime() - nanos < 0 ? Optional.empty() : failure.get());
    }
}
