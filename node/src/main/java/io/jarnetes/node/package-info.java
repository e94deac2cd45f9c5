/**
 * Simulated nodes: real Node objects with heartbeats, and pods that go Running without containers.
 * {@link io.jarnetes.node.SimulatedNodes} is the entry point; {@link io.jarnetes.node.PodLifecycle}
 * decides the status of pods without I/O.
 *
 * <p>Rules of the simulation:
 *
 * <ul>
 *   <li>A pod's containers run and are ready as soon as the pod is bound, and stay so.
 *   <li>The containers of a Job's pod end after a second, with exit code 0. So do those of Helm's
 *       hooks, for which Helm waits, unless they always restart. Other pods keep running, whatever
 *       their restartPolicy, since they may well be servers.
 *   <li>Such a pod ends later if its command sleeps, and never if it runs the pause image.
 *   <li>A pod that doesn't fit its node is Failed ({@link io.jarnetes.node.Rejection}).
 *   <li>A pod stays Pending while an image has a tag of {@link io.jarnetes.node.MissingImages}.
 *   <li>Ephemeral containers start when they are added, and end with the pod.
 *   <li>Resources that are changed in place are granted at once if the node has them.
 *   <li>With the annotation {@code jarnetes.io/exit-after: 1s} (a Go duration) the containers end
 *       after that time, with the exit code of {@code jarnetes.io/exit-code} (0). Then
 *       restartPolicy decides: the pod is Succeeded or Failed, or its containers start again.
 *   <li>A pod that has run for its {@code activeDeadlineSeconds} is killed and Failed.
 *   <li>A deleted pod disappears when its grace period is over, but at most {@value
 *       io.jarnetes.node.PodLifecycle#TERMINATION_MILLIS} ms after the deletion, since there are no
 *       processes to wait for.
 * </ul>
 *
 * <p>Volumes are simulated separately, by {@link io.jarnetes.node.VolumeProvisioner}, an external
 * provisioner like any other. On real workers, the same provisioner creates real folders.
 *
 * <p>Each node acts as {@code system:node:<name>} with its own client certificate, and is
 * authorised as such. Each node has virtual threads for its informer, its status and a few pod
 * workers. All nodes share a network thread and a platform thread that times their heartbeats.
 */
@NullMarked
package io.jarnetes.node;

import org.jspecify.annotations.NullMarked;
