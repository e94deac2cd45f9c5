/** Reads lessons and tutorials, and types their commands into a shell. */
@NullMarked
package io.jarnetes.tests.support.labs;

import org.jspecify.annotations.NullMarked;
