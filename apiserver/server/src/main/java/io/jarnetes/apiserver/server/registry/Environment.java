package io.jarnetes.apiserver.server.registry;

import io.jarnetes.apiserver.schema.defaults.Defaulting;
import io.jarnetes.base.compatibility.EffectiveVersion;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The environment that all stores share.
 *
 * @param random makes UIDs and name suffixes; must be safe for all threads
 * @param version limits the libraries of new CEL expressions
 */
public record Environment(
        Clock clock,
        RandomGenerator random,
        Defaulting defaulting,
        FieldManager fieldManager,
        EffectiveVersion version) {

    private static final long VERSION_MASK = 0xffffffffffff0fffL;
    private static final long VERSION_4 = 0x4000L;
    private static final long VARIANT_MASK = 0x3fffffffffffffffL;
    private static final long VARIANT = 0x8000000000000000L;

    public Environment(
            Clock clock, RandomGenerator random, Defaulting defaulting, FieldManager fieldManager) {
        this(clock, random, defaulting, fieldManager, EffectiveVersion.DEFAULT);
    }

    public Environment with(EffectiveVersion other) {
        return new Environment(clock, random, defaulting, fieldManager, other);
    }

    public Names names() {
        return new Names(random);
    }

    /** A random UUID. */
    public String uid() {
        long high = (random.nextLong() & VERSION_MASK) | VERSION_4;
        long low = (random.nextLong() & VARIANT_MASK) | VARIANT;
        return new UUID(high, low).toString();
    }

    /** The current time as {@code metav1.Time} has it: whole seconds, UTC. */
    public String now() {
        return time(clock.instant());
    }

    public static String time(Instant instant) {
        return instant.truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
