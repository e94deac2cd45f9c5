/**
 * Measures etcd and kube-apiserver against upstream's, side by side in one run: {@code hack/bench
 * cluster}, {@code hack/bench storage} and {@code hack/bench apiserver}.
 *
 * <p>Servers are processes of their own, started in the same way, and loaded in turn by one load
 * generator that treats them all the same. The result is the ratio of two medians of the same run,
 * because absolute figures depend on what else the machine does.
 *
 * <p>Threads: two event loops generate the load; the main thread starts processes, waits, and
 * measures times.
 */
@NullMarked
package io.jarnetes.bench;

import org.jspecify.annotations.NullMarked;
