/**
 * All that the console knows of servers in its own process: their events, and faults for members of
 * etcd. {@link Probe} is the whole interface.
 *
 * <p>No event is created until somebody listens to the {@link Tap}. Events carry no stored values.
 * Everything here is for any thread.
 */
@NullMarked
package io.jarnetes.base.probe;

import org.jspecify.annotations.NullMarked;
