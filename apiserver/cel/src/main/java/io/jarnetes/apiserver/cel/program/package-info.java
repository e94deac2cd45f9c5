/**
 * Runs expressions that the compiler has checked. {@link io.jarnetes.apiserver.cel.program.Planner}
 * turns one into a {@link io.jarnetes.apiserver.cel.program.Program}.
 *
 * <p>The library that compiles expressions could run them, too, but it doesn't count their cost.
 * Upstream does, and aborts those that cost too much. So each step here is charged exactly as
 * upstream charges it (cel-go's interpreter/runtimecost.go, and library/cost.go of Kubernetes).
 *
 * <p>Threads: a program may run on many threads at once; each run has its own {@code Frame}.
 */
@NullMarked
package io.jarnetes.apiserver.cel.program;

import org.jspecify.annotations.NullMarked;
