/**
 * {@code hack/bench}: measures our programs beside upstream's.
 *
 * <p>Servers are processes of their own, started in the same way, and loaded in turn by one load
 * generator that treats them all the same. The result is the ratio of two medians of the same run,
 * because absolute figures depend on what else the machine does.
 *
 * <p>Threads: two event loops generate the load; one thread for each area starts processes, waits,
 * and measures times.
 */
@NullMarked
package io.jarnetes.benchmarks;

import org.jspecify.annotations.NullMarked;
