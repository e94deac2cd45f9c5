/** Starts, stops and disturbs {@code up}, and runs our other commands against it. */
@NullMarked
package io.jarnetes.tests.kubernetes.up;

import org.jspecify.annotations.NullMarked;
