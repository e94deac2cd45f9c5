/**
 * TLS contexts for Netty that choose the engine, BoringSSL or the JDK's, for each connection, or
 * follow files that change. {@link io.jarnetes.base.tls.Tls} creates them.
 *
 * <p>Threads: any, event loops included.
 */
@NullMarked
package io.jarnetes.base.tls.context;

import org.jspecify.annotations.NullMarked;
