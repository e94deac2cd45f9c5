package io.jarnetes.benchmarks.report;

/**
 * Where figures come from. Both parts are single lines.
 *
 * @param circumstances the rest of a sentence that has named the machine, with its full stop: the
 *     day, the commit, and anything unusual about the run
 */
public record Origin(String machine, String circumstances) {}
