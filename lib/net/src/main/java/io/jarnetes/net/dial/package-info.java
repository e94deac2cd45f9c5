/**
 * Opens TCP connections: {@link SocketDialer} for threads that block, {@link ChannelDialer} for
 * Netty's event loops. {@link Proxies} gets either kind through a proxy, which {@link
 * ProxyVariables} may have chosen.
 *
 * <p>Both follow Go's rules ({@link DialRules}): a name is looked up for each connection, its
 * addresses are tried in order and share the time, and the first address's failure is reported in
 * Go's words.
 */
@NullMarked
package io.jarnetes.net.dial;

import org.jspecify.annotations.NullMarked;
