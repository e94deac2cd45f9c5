/**
 * Horizontal pod autoscaling. {@code MetricsClient} reads the metrics APIs, {@code Proposals} turns
 * each metric into a number of replicas, and {@code Behavior} slows the change down.
 *
 * <p>As upstream, recent recommendations are kept in memory only ({@code History}). After a restart
 * the current size counts as one, so nothing is scaled down at once. Only one worker at a time
 * handles an autoscaler.
 */
@NullMarked
package io.jarnetes.controllermanager.autoscaling;

import org.jspecify.annotations.NullMarked;
