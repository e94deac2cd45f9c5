/**
 * The workers of {@code up --workers}: their image, network and containers, all through the command
 * {@code docker}, which knows the user's contexts, proxies and builders.
 *
 * <p>Invariants: only what has the label of this data directory is ever removed; nothing on the
 * host is changed but by the engine; containers outlive a crash of the control plane, and volumes a
 * stop.
 *
 * <p>Threads: each container is a component, with one more thread that copies its log.
 */
@NullMarked
package io.jarnetes.launcher.docker;

import org.jspecify.annotations.NullMarked;
