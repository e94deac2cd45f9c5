/**
 * Compares etcdctl and etcdutl with upstream's, and exchanges data directories between our servers
 * and upstream's, in all common versions.
 */
@NullMarked
package io.jarnetes.tests.etcd.ctl;

import org.jspecify.annotations.NullMarked;
