/**
 * Clusters that contain members of both upstream and this project. {@link
 * io.jarnetes.tests.etcd.mixed.cluster.Cluster} starts members of both with the same flags, {@link
 * io.jarnetes.tests.etcd.mixed.Workload} sends every kind of client request, {@link
 * io.jarnetes.tests.etcd.mixed.Agreement} compares the members' data.
 */
@NullMarked
package io.jarnetes.tests.etcd.mixed;

import org.jspecify.annotations.NullMarked;
