/**
 * Judges figures by their limits, and writes RESULTS.md. Nothing here measures or reads a clock.
 */
@NullMarked
package io.jarnetes.benchmarks.report;

import org.jspecify.annotations.NullMarked;
