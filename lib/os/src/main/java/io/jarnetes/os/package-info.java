/**
 * What differs between Linux, macOS and Windows: {@link io.jarnetes.os.Platform}, with one
 * implementation for each. No other code asks for the system's name.
 *
 * <p>It needs only the JDK. The C library and kernel32 are loaded at their first use, because that
 * takes longer than some commands do. Threads: any.
 */
@NullMarked
package io.jarnetes.os;

import org.jspecify.annotations.NullMarked;
