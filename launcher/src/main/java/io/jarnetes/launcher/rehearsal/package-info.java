/**
 * The programs that {@code hack/lib/train} and {@code Training} run to make start-up caches. They
 * are in the jar because a cache only works with the class path of its training. No other code uses
 * them.
 */
@NullMarked
package io.jarnetes.launcher.rehearsal;

import org.jspecify.annotations.NullMarked;
