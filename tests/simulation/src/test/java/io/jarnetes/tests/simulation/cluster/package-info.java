/**
 * Whole clusters from one seed: the real core, the whole package {@code driver}, the applier, WAL,
 * snapshot files, backend and stores, on simulated disks, network and clocks. {@link
 * io.jarnetes.tests.simulation.cluster.Simulation} runs one; {@link
 * io.jarnetes.tests.simulation.cluster.checks.Invariants} watches every step, and the whole history
 * is checked at the end. {@code hack/simulate} runs many.
 *
 * <p>Requests also change the membership, users, roles, leases and alarms. A refused request must
 * change none of them, also across restarts and snapshots.
 *
 * <p>Deterministic: one thread, one queue of events, one generator; the same seed gives exactly the
 * same run, which {@link io.jarnetes.tests.simulation.cluster.checks.Trace} proves. Runs share
 * nothing, so that several can run at the same time.
 *
 * <p>These parts are simulated instead of using the shipped code: the threads and the communication
 * between them ({@link io.jarnetes.tests.simulation.cluster.Member}, {@link
 * io.jarnetes.tests.simulation.cluster.Life}), the start except for its recovery of the membership,
 * the transport, and the database's file, whose torn commits are tested in the package {@code
 * crash}. Leases don't expire, and nobody logs in: requests name their user. Faults are planted
 * from here, by {@link io.jarnetes.tests.simulation.cluster.PlantedFault}; one of them by patching
 * a class when it is loaded. The events of all runs are counted, see {@link
 * io.jarnetes.tests.simulation.cluster.checks.Happening}: the tests require that each of them
 * happens.
 */
@NullMarked
package io.jarnetes.tests.simulation.cluster;

import org.jspecify.annotations.NullMarked;
