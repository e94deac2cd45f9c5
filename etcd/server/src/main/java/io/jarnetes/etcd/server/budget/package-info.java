/**
 * Shares a process's memory and background threads among its clients. Each connection has a {@code
 * ConnectionShare} of the {@code MemoryBudget}, and each request a {@code Share} of that. Sizes are
 * estimates, made by the owner of each buffer.
 *
 * <p>Invariant: the budget's sum is that of the open shares. Threads: any; nothing here blocks.
 */
@NullMarked
package io.jarnetes.etcd.server.budget;

import org.jspecify.annotations.NullMarked;
