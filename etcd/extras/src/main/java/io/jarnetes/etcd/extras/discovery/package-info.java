/**
 * Lets the first members of a new cluster find each other without a list of their names: each
 * registers under a token and waits there for the others. {@link
 * io.jarnetes.etcd.extras.discovery.ClusterDiscovery} is the main type. {@code TokenDiscovery} uses
 * another etcd cluster through API v3, {@code UrlDiscovery} through API v2. Keys and values are the
 * same as upstream's, so that its members can take part. {@code SrvDiscovery} reads the members
 * from DNS instead.
 *
 * <p>Threads: the thread that starts the member waits here until all have registered.
 */
@NullMarked
package io.jarnetes.etcd.extras.discovery;

import org.jspecify.annotations.NullMarked;
