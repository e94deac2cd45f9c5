/**
 * The blocking HTTP client. {@link RemoteServer} keeps connections to one server and streams its
 * responses; proxies use it directly, and so follow no redirects. {@link UrlClient} adds redirects,
 * and {@link WebhookClient} credentials and Retry-After. It speaks HTTP/1.1, as upstream does with
 * webhooks, so that calls can reach different replicas. Apache HttpCore parses and pools.
 *
 * <p>The rules of Go's net/http and client-go, and where this client and {@code kubeclient}, the
 * client of the API server, differ from them:
 *
 * <pre>
 * Event               Go                              This client           kubeclient
 * 301, 302, 303       GET without the body            same (1)              fails
 * 307, 308            same method and body            same                  fails
 * the tenth redirect  fails                           same
 * another server      gets client-go's token and      gets neither (2)
 *                     client certificate
 * its certificate     needs the same CA, and a        same
 *                     Service's name if there is one
 * https to http       followed                        same, as in (2)
 * 429 or 5xx with     10 repeats in the time-out      same                  same (3)
 *   Retry-After
 * 1xx except 101      skipped                         same                  same
 * bytes while idle    connection is dropped           same, at its next use same
 * connection lost     GET is repeated: at once if it  once, if it was idle; GET is repeated (3)
 *                     was idle, by client-go always   also reviews (4)
 * HTTP/2 refuses it   any request is repeated                               same (3)
 * HTTP/2 is silent    ping after 30 s, end after 45                         same
 * </pre>
 *
 * <ol>
 *   <li>Writes of {@link UrlClient#send} keep their method after 301 and 302.
 *   <li>Another scheme, host or port is another server. It can't get credentials back by
 *       redirecting to the first one. No Referer is sent.
 *   <li>Only by components, since tools report the first answer. Informers and heartbeats have
 *       loops of their own. If the pause doesn't fit into the time-out, the caller gets the
 *       refusal.
 *   <li>A webhook must bear being asked twice, and a call that crosses the end of an idle
 *       connection shouldn't fail. Requests that can't be repeated always get a new connection.
 * </ol>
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
