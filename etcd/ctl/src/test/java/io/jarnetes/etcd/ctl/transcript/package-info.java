/**
 * Compares the output of this project's etcdctl with upstream's for the same commands, which are in
 * {@code src/test/testdata/etcdctl}.
 */
@NullMarked
package io.jarnetes.etcd.ctl.transcript;

import org.jspecify.annotations.NullMarked;
