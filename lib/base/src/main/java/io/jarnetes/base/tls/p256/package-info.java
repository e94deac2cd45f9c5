/**
 * Lets the JDK's TLS compute on the curve P-256 with Bouncy Castle, in processes that make only a
 * few handshakes. {@link io.jarnetes.base.tls.p256.P256Provider} is the whole surface.
 *
 * <p>Invariants: these classes only pass keys and bytes on, and compute nothing themselves. Any key
 * or parameter that they don't take goes to the JDK's provider. Threads: any.
 */
@NullMarked
package io.jarnetes.base.tls.p256;

import org.jspecify.annotations.NullMarked;
