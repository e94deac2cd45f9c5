/**
 * What all measurements share: the programs to compare, latencies, the figures of processes, and
 * the table of results.
 */
@NullMarked
package io.jarnetes.bench.measure;

import org.jspecify.annotations.NullMarked;
