/**
 * Drives the consensus core: {@link io.jarnetes.etcd.server.driver.RaftDriver} passes all input to
 * the core, and the core's output to the disk, the network and the applier. {@link
 * io.jarnetes.etcd.server.driver.RaftRounds} and {@link io.jarnetes.etcd.server.driver.ApplyDriver}
 * hold the decisions of a member's two threads, so that the simulation can run them too.
 *
 * <p>Invariants: a message that promises something about this member's disk is sent only after the
 * sync; an entry goes to the applier only when this member has synced it; a failed write or sync is
 * never retried, but stops the member.
 *
 * <p>Threads: the package starts none. Each driver is used by one thread at a time; its output is
 * immutable.
 */
@NullMarked
package io.jarnetes.etcd.server.driver;

import org.jspecify.annotations.NullMarked;
