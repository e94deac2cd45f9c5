/** Runs etcdctl and etcdutl for tests, either ours or upstream's. */
@NullMarked
package io.jarnetes.etcd.ctl.exchange;

import org.jspecify.annotations.NullMarked;
