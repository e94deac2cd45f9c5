/**
 * The Common Expression Language as Kubernetes uses it. {@link
 * io.jarnetes.apiserver.cel.Expressions} compiles, an {@link io.jarnetes.apiserver.cel.Expression}
 * is evaluated within a {@link io.jarnetes.apiserver.cel.Budget}.
 *
 * <p>Steps of an expression: {@code compile} checks it against {@code types}, {@code program} runs
 * it with the {@code functions}, on {@code values}.
 *
 * <p>Invariants: callers of this package see no types of the CEL library. The library is loaded
 * with the first expression, so that it doesn't slow down the start of a server without any.
 *
 * <p>Threads: everything but budgets may be shared.
 */
@NullMarked
package io.jarnetes.apiserver.cel;

import org.jspecify.annotations.NullMarked;
