/** The jar on imitations of other platforms, each in a container. */
@NullMarked
package io.jarnetes.tests.platforms;

import org.jspecify.annotations.NullMarked;
