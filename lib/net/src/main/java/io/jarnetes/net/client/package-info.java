/**
 * The blocking HTTP client. {@link UrlClient} fetches any URL; {@link RemoteServer} keeps
 * connections to one server and streams its responses. It speaks HTTP/1.1, as upstream does with
 * webhooks, so that calls can reach different replicas.
 *
 * <p>Invariants: a call ends when its time is over, whatever the other side does; nothing is sent
 * that Go's client would refuse to send; failures are reported in the words of Go's client, because
 * people search for those.
 *
 * <p>Threads: calls block their callers; there can be any number at once. Time limits run on
 * virtual threads.
 */
@NullMarked
package io.jarnetes.net.client;

import org.jspecify.annotations.NullMarked;
