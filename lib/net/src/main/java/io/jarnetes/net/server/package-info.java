/**
 * {@link WebServer} is a small server of HTTP/1.1 for health checks, metrics and pages. The API
 * server shares {@link ResponseWriter}, {@link Tunnel}, {@link RequestDecoder} and {@link
 * ConnectionBudget} with it.
 *
 * <p>Threads: one platform thread for each server does all its network work. Handlers run on the
 * caller's executor, and may block.
 */
@NullMarked
package io.jarnetes.net.server;

import org.jspecify.annotations.NullMarked;
