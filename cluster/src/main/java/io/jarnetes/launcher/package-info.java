/**
 * The entry points, and the options that they take. The former are in the module {@code launcher}:
 * {@code Launcher} calls a program by its name, and {@code ControlPlane} runs all of them in the
 * caller's process. Users compile against these classes, so their signatures must stay.
 */
@NullMarked
package io.jarnetes.launcher;

import org.jspecify.annotations.NullMarked;
