/**
 * Starts and stops clusters whose members are upstream's or this project's, with the same flags,
 * and asks them with gRPC or etcdctl. {@link Cluster} is the entry point.
 */
@NullMarked
package io.jarnetes.tests.etcd.mixed.cluster;

import org.jspecify.annotations.NullMarked;
