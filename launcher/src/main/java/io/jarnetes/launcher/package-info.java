/**
 * The entry points. {@code Launcher} calls a program by its name, and {@code ControlPlane} runs all
 * of them in the caller's process. Users compile against that class, {@code UpOptions} and {@code
 * Progress}.
 */
@NullMarked
package io.jarnetes.launcher;

import org.jspecify.annotations.NullMarked;
