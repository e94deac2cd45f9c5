/**
 * The Kubernetes version that a program emulates, and the feature gates of each version.
 *
 * <p>Threads: flags are read on one; their results are immutable.
 */
@NullMarked
package io.jarnetes.base.compatibility;

import org.jspecify.annotations.NullMarked;
