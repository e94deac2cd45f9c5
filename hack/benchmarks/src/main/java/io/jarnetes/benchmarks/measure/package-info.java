/** What all measurements share: the options and programs of a run, latencies, and processes. */
@NullMarked
package io.jarnetes.benchmarks.measure;

import org.jspecify.annotations.NullMarked;
