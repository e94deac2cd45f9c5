/**
 * The console's web server: who gets in, the page's files, JSON routes and the event stream. It
 * knows nothing of what the features show.
 *
 * <p>Every request passes {@code Gate} first. No request's query, headers or body are logged. Each
 * request, and so each stream, has a virtual thread.
 */
@NullMarked
package io.jarnetes.console.http;

import org.jspecify.annotations.NullMarked;
