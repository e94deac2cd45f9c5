/**
 * Checks that the code follows the rules of {@code docs/dev/modules.md}, and that the manual's
 * references exist.
 */
@NullMarked
package io.jarnetes.tests.architecture;

import org.jspecify.annotations.NullMarked;
