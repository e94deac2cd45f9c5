/**
 * Real workers: the objects with which they join, add-ons, and the approval of their certificates.
 * The containers of {@code up --workers} are managed through the command {@code docker}, which
 * knows the user's contexts, proxies and builders.
 *
 * <p>Invariants: a cluster has real workers or simulated nodes, never both. A serving certificate
 * is approved only for a name and an address that {@code up} was given or has assigned. Only
 * containers and networks with the label of this data directory's path are removed, and only the
 * engine changes the host. Containers outlive a crash of the control plane. A volume is deleted
 * only by the process that has made it, if its first start fails or its cluster is temporary.
 *
 * <p>Threads: the informers and loops of {@code worker-support}. Each container is a component,
 * with one more thread that copies its log.
 */
@NullMarked
package io.jarnetes.cluster.workers;

import org.jspecify.annotations.NullMarked;
