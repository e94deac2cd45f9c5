/**
 * API version 2, as members of etcd 3.5 serve it with {@code --enable-v2}: {@code /v2/keys}, {@code
 * /v2/members}, {@code /v2/machines} and {@code /v2/stats}. {@link
 * io.jarnetes.etcd.extras.v2http.V2Api} is the main type.
 *
 * <p>Threads: event loops; long reads go to the member's background pool.
 */
@NullMarked
package io.jarnetes.etcd.extras.v2http;

import org.jspecify.annotations.NullMarked;
