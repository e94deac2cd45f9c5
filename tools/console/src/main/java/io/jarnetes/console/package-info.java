/**
 * The console: a web page that shows etcd's keys, the writes that a command sets off, and Raft.
 * {@link io.jarnetes.console.Console} serves the features that its caller gives it.
 *
 * <p>The cluster's credentials stay on the server. Nothing is read or recorded before the first
 * request that has the token.
 */
@NullMarked
package io.jarnetes.console;

import org.jspecify.annotations.NullMarked;
