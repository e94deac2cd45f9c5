/** The part of a challenge that runs inside the process of {@code up}. */
@NullMarked
package io.jarnetes.launcher.challenge.running;

import org.jspecify.annotations.NullMarked;
