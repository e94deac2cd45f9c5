/**
 * {@code ETCDCTL_API=2 etcdctl}: the commands for etcd's API v2, over HTTP, with the output of
 * etcdctl 3.4 and 3.5. {@link io.jarnetes.etcd.extras.v2ctl.V2Commands} is the main type.
 *
 * <p>Strings stand for bytes, as in {@code etcdctl}.
 */
@NullMarked
package io.jarnetes.etcd.extras.v2ctl;

import org.jspecify.annotations.NullMarked;
