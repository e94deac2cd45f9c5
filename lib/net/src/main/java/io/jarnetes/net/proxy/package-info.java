/**
 * {@link ReverseProxy} forwards a request to another server, with streams and upgrades.
 *
 * <p>Invariant: the client's credentials never reach the other server. Threads: a request blocks
 * its caller until the response has ended.
 */
@NullMarked
package io.jarnetes.net.proxy;

import org.jspecify.annotations.NullMarked;
