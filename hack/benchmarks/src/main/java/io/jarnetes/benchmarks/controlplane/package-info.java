/** Measures whole control planes: {@code up} beside upstream's programs with the same flags. */
@NullMarked
package io.jarnetes.benchmarks.controlplane;

import org.jspecify.annotations.NullMarked;
