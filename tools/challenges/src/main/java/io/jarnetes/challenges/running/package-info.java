/** The part of a challenge that runs inside the process of {@code up}. */
@NullMarked
package io.jarnetes.challenges.running;

import org.jspecify.annotations.NullMarked;
