/**
 * Counters, gauges and histograms, written in Prometheus' text format with the names that
 * upstream's dashboards query. {@link io.jarnetes.base.metrics.Metrics} is the surface; each
 * program instance has a registry of its own, passed to constructors.
 *
 * <p>We don't use the Prometheus client because it puts {@code _total} after every counter and
 * prints {@code 3.0} where Go prints {@code 3}.
 *
 * <p>Threads: any.
 */
@NullMarked
package io.jarnetes.base.metrics;

import org.jspecify.annotations.NullMarked;
