/**
 * The syntax of command lines, with the error texts of Go's two flag packages. {@link
 * io.jarnetes.text.flags.ArgumentParser} finds the flags among the words, and {@link
 * io.jarnetes.text.flags.FlagValues} reads their values. Programs declare their flags with {@code
 * io.jarnetes.base.flags.Flags}, which uses both.
 *
 * <p>Threads: a parser belongs to one thread.
 */
@NullMarked
package io.jarnetes.text.flags;

import org.jspecify.annotations.NullMarked;
