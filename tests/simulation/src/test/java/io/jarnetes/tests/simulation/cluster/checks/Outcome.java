package io.jarnetes.tests.simulation.cluster.checks;

/**
 * The outcome of a command.
 *
 * @param revision the store's revision after it
 * @param changed whether it put or deleted anything
 * @param refused whether an alarm stopped a put, a delete or a transaction; other refusals are
 *     checked by the {@link Ledger}
 */
public record Outcome(long revision, boolean changed, boolean refused) {}
