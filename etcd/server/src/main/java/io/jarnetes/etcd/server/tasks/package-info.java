/**
 * A member's work besides applying entries. {@link io.jarnetes.etcd.server.tasks.BackgroundTasks}
 * runs in the background: expired leases, automatic compaction, corruption checks, the cluster's
 * version. {@link io.jarnetes.etcd.server.tasks.Leases}, {@link
 * io.jarnetes.etcd.server.tasks.Reconfiguration} and {@link
 * io.jarnetes.etcd.server.tasks.Downgrades} carry out requests that also involve other members;
 * {@code v3rpc} and {@code v2http} call them.
 *
 * <p>Threads: timers tick on event loops, and work that takes time runs on the background pool.
 */
@NullMarked
package io.jarnetes.etcd.server.tasks;

import org.jspecify.annotations.NullMarked;
