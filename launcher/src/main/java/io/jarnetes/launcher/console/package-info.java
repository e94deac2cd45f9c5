/**
 * The console of {@code up}. At the start only its port is opened; its views are created, and
 * events recorded, from the first authorized request on. Its token is printed only on a terminal.
 */
@NullMarked
package io.jarnetes.launcher.console;

import org.jspecify.annotations.NullMarked;
