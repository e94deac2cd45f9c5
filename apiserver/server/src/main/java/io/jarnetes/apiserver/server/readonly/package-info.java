/**
 * A Kubernetes API that shows one revision of an etcd as it was stored, for {@code jarnetes open}.
 * {@link io.jarnetes.apiserver.server.readonly.ReadOnlyServer} is its face.
 *
 * <p>It shares the API server's HTTP, discovery, encoding and authorization, and is assembled
 * without any part that writes or dials: it has no etcd client, admission, webhooks, aggregation or
 * routes to nodes. It has no cache either, and decodes objects when they are asked for.
 */
@NullMarked
package io.jarnetes.apiserver.server.readonly;

import org.jspecify.annotations.NullMarked;
