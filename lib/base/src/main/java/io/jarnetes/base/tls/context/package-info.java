/**
 * TLS contexts for Netty that choose the engine, BoringSSL or the JDK's, for each connection, or
 * follow files that change. {@link io.jarnetes.base.tls.Tls} creates them.
 *
 * <p>The second engine is here for the start of a whole control plane, which takes about 16 % less
 * CPU time with BoringSSL. Writes through the API server gain nothing.
 *
 * <p>Threads: any, event loops included.
 */
@NullMarked
package io.jarnetes.base.tls.context;

import org.jspecify.annotations.NullMarked;
