/** Runs the built jar from end to end, with nothing but a JDK. */
@NullMarked
package io.jarnetes.tests.smoke;

import org.jspecify.annotations.NullMarked;
