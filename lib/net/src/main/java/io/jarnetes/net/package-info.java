/**
 * Dialling, calling and serving HTTP as Go does it. This package has the rules for URLs and
 * headers. {@code dial} opens connections, {@code client} calls servers, {@code server} serves
 * pages, and {@code proxy} joins the last two.
 *
 * <p>Invariant: without TLS, the blocking dialer and client load nothing of Netty, because a call
 * of etcdctl is over before Netty would have started.
 */
@NullMarked
package io.jarnetes.net;

import org.jspecify.annotations.NullMarked;
