/**
 * A client of etcd with the rules and messages of upstream's clientv3: which endpoints use TLS,
 * when it logs in, and what is logged. {@link io.jarnetes.etcd.access.client.Client} is the main
 * type.
 *
 * <p>{@code etcd.client} is for long-running programs; this client has blocking calls and starts
 * quickly. Threads: any number of callers.
 */
@NullMarked
package io.jarnetes.etcd.access.client;

import org.jspecify.annotations.NullMarked;
