/** Replays labs that were recorded from upstream's programs. */
@NullMarked
package io.jarnetes.etcd.extras.exchange;

import org.jspecify.annotations.NullMarked;
