/**
 * Plays the lessons of {@code docs/labs} and the guides without containers, and compares the output
 * with the pages.
 */
@NullMarked
package io.jarnetes.tests.lessons;

import org.jspecify.annotations.NullMarked;
