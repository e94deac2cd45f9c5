/**
 * The API server's part of a write's way, for the console of {@code up}, and its notes for Java
 * tests. A trace belongs to the thread of its request.
 */
@NullMarked
package io.jarnetes.apiserver.server.trace;

import org.jspecify.annotations.NullMarked;
