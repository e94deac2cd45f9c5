/**
 * What every program here needs. The launcher calls each one as a {@link io.jarnetes.base.Program};
 * {@link io.jarnetes.base.Supervisor} watches over its threads and timers; the packages below hold
 * logs, flags, TLS, metrics and health.
 *
 * <p>Imports none of our other modules. A process has one {@link io.jarnetes.base.HeapKeeper} and
 * one {@link io.jarnetes.base.Watchdog}; all other threads and state belong to a program, so two
 * instances of any program can live in one JVM.
 */
@NullMarked
package io.jarnetes.base;

import org.jspecify.annotations.NullMarked;
