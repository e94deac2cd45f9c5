/**
 * Checks expressions against the types of their variables, and estimates their highest possible
 * cost. {@link io.jarnetes.apiserver.cel.compile.Checker} does both; its messages are upstream's.
 * The library only parses. The work and the messages for one expression are bounded.
 *
 * <p>Threads: a checker may be used by many threads at once.
 */
@NullMarked
package io.jarnetes.apiserver.cel.compile;

import org.jspecify.annotations.NullMarked;
