package io.jarnetes.tests.simulation.cluster.checks;

/**
 * The outcome of a command.
 *
 * @param revision the store's revision after it
 * @param changed whether it put or deleted anything
 */
public record Outcome(long revision, boolean changed) {}
