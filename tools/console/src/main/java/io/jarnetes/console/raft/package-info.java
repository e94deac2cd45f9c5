/**
 * The view Raft. {@link Cluster} asks the members of any etcd for their state, and only while a
 * page asks for it. {@link Recorder} keeps the latest events of servers in this process.
 *
 * <p>Pages poll with a cursor, so nothing is queued for a tab. Everything here is for any thread.
 */
@NullMarked
package io.jarnetes.console.raft;

import org.jspecify.annotations.NullMarked;
