/**
 * The entry points, and the options that they take. {@link Launcher} calls a program by its name,
 * and {@link ControlPlane} runs all of them in the caller's process. Users compile against these
 * classes, so their signatures must stay.
 */
@NullMarked
package io.jarnetes.launcher;

import org.jspecify.annotations.NullMarked;
