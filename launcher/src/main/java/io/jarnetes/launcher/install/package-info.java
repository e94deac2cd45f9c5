/**
 * {@code jarnetes launchers}, which installs the jar with a script for each program, on any system,
 * and the training of that installation's start-up cache.
 *
 * <p>The scripts run a copy of the jar, in a folder that is named after its digest. So a cache
 * never meets another jar than its own, and the JVM itself refuses one from another Java. Every
 * file gets its name only when it is complete.
 */
@NullMarked
package io.jarnetes.launcher.install;

import org.jspecify.annotations.NullMarked;
