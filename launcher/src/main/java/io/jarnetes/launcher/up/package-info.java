/** The steps of {@code up}. */
@NullMarked
package io.jarnetes.launcher.up;

import org.jspecify.annotations.NullMarked;
