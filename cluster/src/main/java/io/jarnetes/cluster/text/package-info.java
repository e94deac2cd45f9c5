/** The launcher's errors, and the commands that its messages show, quoted for the user's shell. */
@NullMarked
package io.jarnetes.cluster.text;

import org.jspecify.annotations.NullMarked;
