/**
 * The steps of {@code up}. {@link ClusterSetup} prepares the data directory, and {@link
 * RunningCluster} runs the components.
 *
 * <p>Invariants: a component is started with the command line that {@code --print-commands} prints
 * for it, except that a member of etcd may get other {@code --initial-cluster} flags; nothing but
 * the state is written before ports, lock and directory have been checked.
 */
@NullMarked
package io.jarnetes.cluster.up;

import org.jspecify.annotations.NullMarked;
