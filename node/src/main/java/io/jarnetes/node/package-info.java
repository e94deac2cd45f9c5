/**
 * Simulated nodes: real Node objects with heartbeats, and pods without containers. {@link
 * io.jarnetes.node.SimulatedNodes} is the entry point, and {@link io.jarnetes.node.PodLifecycle}
 * decides the status of pods. docs/reference/simulated-nodes.md has the rules for users.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>What a kubelet decides from API objects alone is decided here too, in its words.
 *   <li>Commands are only read ({@link io.jarnetes.kubemodel.simulated.Script}), and never run.
 *       Whatever is assumed instead is named in the container's events ({@link
 *       io.jarnetes.node.NotRun}).
 *   <li>A pod that refers to no object of the user's causes no lookup.
 *   <li>A pod's status is enough to go on after a restart.
 * </ul>
 *
 * <p>Volumes are simulated separately, by {@link io.jarnetes.node.VolumeProvisioner}, an external
 * provisioner like any other. On real workers, the same provisioner creates real folders.
 *
 * <p>Each node acts as {@code system:node:<name>} with its own client certificate, and is
 * authorised as such. Each node has virtual threads for its two informers, its status and up to
 * four pod workers. All nodes share a network thread and a platform thread that times their
 * heartbeats; {@link io.jarnetes.node.NodeCommons} has what else they share.
 */
@NullMarked
package io.jarnetes.node;

import org.jspecify.annotations.NullMarked;
