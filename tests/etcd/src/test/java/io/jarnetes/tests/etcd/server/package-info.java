/** Our members, asked by upstream's etcdctl. */
@NullMarked
package io.jarnetes.tests.etcd.server;

import org.jspecify.annotations.NullMarked;
