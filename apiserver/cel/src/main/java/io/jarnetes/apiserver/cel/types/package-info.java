/**
 * The types that expressions are checked against, made from schemas. {@link
 * io.jarnetes.apiserver.cel.types.DeclaredType} also has the maximum size of a value, from which
 * the highest cost of an expression is estimated.
 *
 * <p>Threads: types don't change once they are made.
 */
@NullMarked
package io.jarnetes.apiserver.cel.types;

import org.jspecify.annotations.NullMarked;
