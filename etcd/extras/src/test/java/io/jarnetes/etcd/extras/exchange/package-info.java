/** Compares the extras with upstream's programs, and exchanges data with them. */
@NullMarked
package io.jarnetes.etcd.extras.exchange;

import org.jspecify.annotations.NullMarked;
