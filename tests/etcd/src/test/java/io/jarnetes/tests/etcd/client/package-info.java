/** Our client, against upstream's members. */
@NullMarked
package io.jarnetes.tests.etcd.client;

import org.jspecify.annotations.NullMarked;
