/** Checks that the programs, data and signatures in {@code tests/released} still work. */
@NullMarked
package io.jarnetes.tests.promises;

import org.jspecify.annotations.NullMarked;
