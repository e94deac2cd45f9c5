/** A type of the released API, whose name must stay. */
@NullMarked
package io.jarnetes.launcher.workers;

import org.jspecify.annotations.NullMarked;
