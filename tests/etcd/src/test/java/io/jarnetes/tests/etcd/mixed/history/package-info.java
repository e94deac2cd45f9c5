/**
 * Records what clients and watches see of a cluster ({@link
 * io.jarnetes.tests.etcd.mixed.history.Load}), and has Porcupine check it for linearizability. The
 * model of etcd is in {@code tests/tools/porcupine}.
 */
@NullMarked
package io.jarnetes.tests.etcd.mixed.history;

import org.jspecify.annotations.NullMarked;
