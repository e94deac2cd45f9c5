package io.jarnetes.bench.measure;

/**
 * The result of one measurement.
 *
 * @param rate operations a second
 * @param p50 milliseconds
 * @param p99 milliseconds
 * @param longest milliseconds
 * @param cpu microseconds of CPU time for each operation, over all members
 */
public record Sample(double rate, double p50, double p99, double longest, double cpu) {}
