package io.jarnetes.benchmarks.measure;

import io.jarnetes.benchmarks.report.Figures;

/**
 * The result of one measurement.
 *
 * @param rate operations a second
 * @param p50 milliseconds
 * @param p99 milliseconds
 * @param longest milliseconds
 * @param cpu microseconds of CPU time for each operation, over all members
 */
public record Sample(double rate, double p50, double p99, double longest, double cpu) {
    public static final String CPU_UNIT = "µs per operation";

    /** Adds this as one round of the figures whose names begin with {@code name}. */
    public void addTo(Figures figures, String name, boolean our) {
        figures.add(name + ".rate", "/s", our, rate);
        figures.add(name + ".p50", "ms", our, p50);
        figures.add(name + ".p99", "ms", our, p99);
        figures.add(name + ".cpu", CPU_UNIT, our, cpu);
    }
}
