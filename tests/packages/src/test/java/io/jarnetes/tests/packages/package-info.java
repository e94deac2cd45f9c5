/** Runs the scripts in {@code hack}, and installs and uses the packages that they make. */
@NullMarked
package io.jarnetes.tests.packages;

import org.jspecify.annotations.NullMarked;
