/**
 * A member's HTTP API: health, version, metrics and debugging. {@link
 * io.jarnetes.etcd.server.http.HttpApi} routes the requests, {@link
 * io.jarnetes.etcd.server.http.SiteService} serves them on a connection, and {@link
 * io.jarnetes.etcd.server.http.HttpListener} is a port that serves only HTTP.
 *
 * <p>Threads: event loops; nothing here blocks.
 */
@NullMarked
package io.jarnetes.etcd.server.http;

import org.jspecify.annotations.NullMarked;
