/**
 * The functions that expressions can call: the language's own and Kubernetes' libraries. {@link
 * io.jarnetes.apiserver.cel.functions.Functions} has them all.
 *
 * <p>An overload is chosen by the types of the arguments at each call, because the compiler may not
 * know them.
 *
 * <p>Threads: functions keep no state.
 */
@NullMarked
package io.jarnetes.apiserver.cel.functions;

import org.jspecify.annotations.NullMarked;
