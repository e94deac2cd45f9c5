/**
 * A program's typed flags ({@link io.jarnetes.base.flags.Flags}) and their help text ({@link
 * io.jarnetes.base.flags.FlagUsage}). The parser is in {@code io.jarnetes.text.flags}.
 *
 * <p>Threads: one; a set is filled by {@code parse} and read afterwards.
 */
@NullMarked
package io.jarnetes.base.flags;

import org.jspecify.annotations.NullMarked;
