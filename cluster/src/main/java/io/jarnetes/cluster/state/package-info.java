/**
 * How far a control plane has come. {@link Lifecycle} takes a {@link ClusterState} and an {@link
 * Event} to the next state, without files, clocks or threads.
 *
 * <p>Invariants, which {@code LifecycleTest} checks after each event:
 *
 * <ul>
 *   <li>a run that has been ready stays so until it stops, and one that stops never runs again;
 *   <li>faults, variables and the control port exist only while components run;
 *   <li>a phase that needs a repair has an error that names the cause;
 *   <li>only etcd's members outlast a run.
 * </ul>
 */
@NullMarked
package io.jarnetes.cluster.state;

import org.jspecify.annotations.NullMarked;
