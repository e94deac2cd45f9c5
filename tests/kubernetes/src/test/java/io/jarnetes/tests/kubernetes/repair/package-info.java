/** Damages clusters, and repairs them with the commands that {@code status} prints. */
@NullMarked
package io.jarnetes.tests.kubernetes.repair;

import org.jspecify.annotations.NullMarked;
