/**
 * How the jar is started: the JVM's flags, the launchers, and the training of the start-up caches.
 *
 * <p>{@code jvm-flags.txt} has all flags, {@code Scripts} writes all launchers, and {@code
 * Training} creates all caches. The rehearsals are the programs that it runs. They are in the jar
 * because a cache only works with the class path of its training. A newer JVM gets flags and caches
 * only after its {@code Trial}. Every file gets its name only when it is complete.
 */
@NullMarked
package io.jarnetes.launcher.install;

import org.jspecify.annotations.NullMarked;
